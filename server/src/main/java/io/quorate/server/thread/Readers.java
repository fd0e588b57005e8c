package io.quorate.server.thread;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The threads that run queries of the store. Watches read on separate threads, so they delay no
 * query.
 */
public final class Readers implements AutoCloseable {
    private static final int WATCH_THREADS = 2;

    private final Executor queries;
    private final Executor watches;
    private final Executor waker;
    private final List<ExecutorService> pools;

    /** Readers with threads of their own. */
    public Readers() {
        int processors = Runtime.getRuntime().availableProcessors();
        ExecutorService ofQueries = pool(Math.max(2, processors), "reader");
        ExecutorService ofWatches = pool(WATCH_THREADS, "watch-reader");
        ExecutorService ofWaker = pool(1, "watch-waker");
        this.queries = ofQueries;
        this.watches = ofWatches;
        this.waker = ofWaker;
        this.pools = List.of(ofWaker, ofWatches, ofQueries);
    }

    /** Readers that give all their tasks to an executor that runs one at a time. */
    public Readers(Executor executor) {
        this.queries = executor;
        this.watches = executor;
        this.waker = executor;
        this.pools = List.of();
    }

    private static ExecutorService pool(int threads, String name) {
        return Executors.newFixedThreadPool(threads, DaemonThreads.named(name));
    }

    public Executor forQueries() {
        return queries;
    }

    public Executor forWatches() {
        return watches;
    }

    /** The one thread that tells watches to read on. */
    public Executor forWakingWatches() {
        return waker;
    }

    /** Waits for running queries. */
    @Override
    public void close() {
        pools.forEach(ExecutorService::shutdown);
        pools.forEach(DaemonThreads::awaitTermination);
    }
}
