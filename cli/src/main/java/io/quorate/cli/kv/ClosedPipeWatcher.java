package io.quorate.cli.kv;

import io.quorate.cli.command.BackgroundTasks;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Interrupts the thread that created it when the reader of the output pipe has exited. */
final class ClosedPipeWatcher implements AutoCloseable {

    private static final long EVERY_MILLIS = 500;

    private final CountDownLatch closed = new CountDownLatch(1);

    private ClosedPipeWatcher() {}

    /** Starts polling {@code hasReader} on a background thread. */
    static ClosedPipeWatcher of(BooleanSupplier hasReader) {
        ClosedPipeWatcher watch = new ClosedPipeWatcher();
        Thread worker = Thread.currentThread();
        BackgroundTasks.named("pipe-watcher").execute(() -> watch.await(hasReader, worker));
        return watch;
    }

    private void await(BooleanSupplier hasReader, Thread worker) {
        try {
            while (!closed.await(EVERY_MILLIS, TimeUnit.MILLISECONDS)) {
                if (!hasReader.getAsBoolean()) {
                    worker.interrupt();
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
