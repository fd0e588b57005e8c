package io.quorate.bench.failover;

import io.quorate.bench.failover.ServerCluster.WriteOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Threads that write one number after the other, each as soon as its previous write has ended. */
public final class WriteLoad implements AutoCloseable {

    private static final long PAUSE_AFTER_REFUSAL_MILLIS = 10;

    private final LongFunction<CompletableFuture<WriteOutcome>> target;
    private final WriteLog log;
    private final Timeline timeline = new Timeline();
    private final List<Thread> writers = new ArrayList<>();
    private volatile boolean ending;
    private volatile @Nullable Throwable failure;

    public WriteLoad(
            LongFunction<CompletableFuture<WriteOutcome>> target, WriteLog log, int outstanding) {
        this.target = target;
        this.log = log;
        for (int i = 0; i < outstanding; i++) {
            Thread writer = new Thread(this::write, "writer-" + i);
            writer.setDaemon(true);
            writers.add(writer);
        }
        writers.forEach(Thread::start);
    }

    public Timeline timeline() {
        return timeline;
    }

    private void write() {
        try {
            while (!ending) {
                int number = log.begin();
                long begun = System.nanoTime();
                WriteOutcome end = target.apply(number).get();
                log.end(number, end);
                if (end == WriteOutcome.ACKNOWLEDGED) {
                    timeline.acknowledged(begun, System.nanoTime());
                } else if (end == WriteOutcome.REFUSED) {
                    Thread.sleep(PAUSE_AFTER_REFUSAL_MILLIS);
                }
            }
        } catch (ExecutionException | RuntimeException e) {
            failure = e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Fails if a write could not even be tried.
     *
     * @throws IllegalStateException with the reason
     */
    public void check() {
        Throwable cause = failure;
        if (cause != null) {
            throw new IllegalStateException("cannot write: " + cause.getMessage(), cause);
        }
    }

    /** Begins no further writes, and waits for those in flight. */
    public void end() throws InterruptedException {
        ending = true;
        for (Thread writer : writers) {
            writer.join();
        }
        check();
    }

    /** Gives up the writes in flight. */
    @Override
    public void close() {
        ending = true;
        writers.forEach(Thread::interrupt);
    }
}
