package io.quorate.server.thread;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * The threads that run queries of the store. Watches read on separate threads, so they delay no query.
 *
 * <p>Further namespaces share pools of their own, of which each may occupy only a part.
 */
public final class Readers implements AutoCloseable {
    private static final int WATCH_THREADS = 2;
    private static final int QUERY_THREADS = Math.max(2, Runtime.getRuntime().availableProcessors());

    /** How many further namespaces it takes to occupy all their threads. */
    private static final int BUSY_NAMESPACES = 6;

    private final Executor queries;
    private final Executor watches;
    private final Executor waker;
    private final List<ExecutorService> pools;
    private final Executor queriesOfNamespaces;
    private final Executor watchesOfNamespaces;

    /** Readers with threads of their own. */
    public Readers() {

        ExecutorService ofQueries = pool(QUERY_THREADS, "reader");
        ExecutorService ofWatches = pool(WATCH_THREADS, "watch-reader");
        ExecutorService ofWaker = pool(1, "watch-waker");
        this.queries = ofQueries;
        this.watches = ofWatches;
        this.waker = ofWaker;
        ExecutorService moreQueries = DaemonThreads.whileNeeded("reader", BUSY_NAMESPACES * QUERY_THREADS);
        ExecutorService moreWatches = DaemonThreads.whileNeeded("watch-reader", BUSY_NAMESPACES * WATCH_THREADS);
        this.queriesOfNamespaces = moreQueries;
        this.watchesOfNamespaces = moreWatches;
        this.pools = List.of(ofWaker, ofWatches, ofQueries, moreWatches, moreQueries);
    }

    /** Readers that give all their tasks to an executor that runs one at a time. */
    public Readers(Executor executor) {
        this.queries = executor;
        this.watches = executor;
        this.waker = executor;
        this.queriesOfNamespaces = executor;
        this.watchesOfNamespaces = executor;
        this.pools = List.of();
    }

    private Readers(Readers node) {
        this.queries = new LimitedExecutor(node.queriesOfNamespaces, QUERY_THREADS);
        this.watches = new LimitedExecutor(node.watchesOfNamespaces, WATCH_THREADS);
        this.waker = new LimitedExecutor(node.waker, 1);
        this.queriesOfNamespaces = node.queriesOfNamespaces;
        this.watchesOfNamespaces = node.watchesOfNamespaces;
        this.pools = List.of();
    }

    /** The readers of one further namespace. They need not be closed. */
    public Readers ofNamespace() {
        return new Readers(this);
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
