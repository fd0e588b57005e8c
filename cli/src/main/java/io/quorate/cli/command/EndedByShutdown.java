package io.quorate.cli.command;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Interrupts a task when the JVM shuts down, such as on Ctrl-C, so that it can clean up. */
public final class EndedByShutdown {

    private static final long TIMEOUT_SECONDS = 20;

    private EndedByShutdown() {}

    /** A task that returns an exit code, and stops early when its thread is interrupted. */
    public interface Work {
        int run() throws IOException, InterruptedException;
    }

    /**
     * Runs {@code work} on this thread. A shutdown of the JVM interrupts the thread, and then waits a limited time for
     * the work to return.
     */
    public static int run(Work work) throws IOException, InterruptedException {
        CountDownLatch finished = new CountDownLatch(1);
        Thread worker = Thread.currentThread();
        Thread hook = new Thread(
                () -> {
                    worker.interrupt();
                    await(finished);
                },
                "shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return work.run();
        } finally {
            finished.countDown();
            remove(hook);
        }
    }

    private static void await(CountDownLatch finished) {
        try {
            finished.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is already shutting down, so the hook cannot be removed.
        }
    }
}
