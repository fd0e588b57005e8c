package io.quorate.cli.command;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Lets a task clean up when the process has to end. */
public final class EndedByShutdown {

    private static final long TIMEOUT_SECONDS = 20;

    private EndedByShutdown() {}

    /** Something that ends early when its thread is interrupted. */
    public interface Work {
        int run() throws IOException, InterruptedException;
    }

    /**
     * Runs {@code work} on this thread. If the process has to end during this, the thread is
     * interrupted, and the process waits for the end of the work for a limited time.
     */
    public static int run(Work work) throws IOException, InterruptedException {
        CountDownLatch ended = new CountDownLatch(1);
        Thread worker = Thread.currentThread();
        Thread hook =
                new Thread(
                        () -> {
                            worker.interrupt();
                            await(ended);
                        },
                        "shutdown");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return work.run();
        } finally {
            ended.countDown();
            remove(hook);
        }
    }

    private static void await(CountDownLatch ended) {
        try {
            ended.await(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is ending, and the hook has done its work.
        }
    }
}
