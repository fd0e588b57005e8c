package io.quorate.server.thread;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The threads that run queries of the store. Watches read on separate threads, so they delay no
 * query.
 */
public final class Readers implements AutoCloseable {
    private static final int WATCH_THREADS = 2;

    private final ExecutorService queries =
            Executors.newFixedThreadPool(
                    Math.max(2, Runtime.getRuntime().availableProcessors()),
                    DaemonThreads.named("reader"));
    private final ExecutorService watches =
            Executors.newFixedThreadPool(WATCH_THREADS, DaemonThreads.named("watch-reader"));

    public Executor forQueries() {
        return queries;
    }

    public Executor forWatches() {
        return watches;
    }

    /** Waits for running queries. */
    @Override
    public void close() {
        watches.shutdown();
        queries.shutdown();
        DaemonThreads.awaitTermination(watches);
        DaemonThreads.awaitTermination(queries);
    }
}
