package io.quorate.backup.schedule;

import io.quorate.api.NodeId;
import io.quorate.support.ThreadSet;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads many logs side by side, each on one thread at a time. A log with nothing to upload takes no thread.
 * Thread-safe.
 */
final class LogThreads implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogThreads.class);
    private static final int UPLOADS_MAX = 64;

    /** A log. No two calls overlap. */
    interface Source {
        /** Whether {@link #uploadLog} is due. Does not block. */
        boolean takeLogTurn();

        void uploadLog();
    }

    /** Each has one permit, which is held during calls to it. */
    private final Map<Source, Semaphore> sources = new ConcurrentHashMap<>();

    private final Semaphore uploads = new Semaphore(UPLOADS_MAX);
    private final ThreadSet threads = new ThreadSet();
    private final ScheduledExecutorService clock;
    private final ExecutorService pool;

    LogThreads(NodeId self, long tickMillis) {
        ThreadFactory factory = threads.factory("backup-log-" + self);
        this.pool = Executors.newCachedThreadPool(factory);
        this.clock = Executors.newSingleThreadScheduledExecutor(factory);
        clock.scheduleWithFixedDelay(
                () -> sources.forEach(this::offerTurn), tickMillis, tickMillis, TimeUnit.MILLISECONDS);
    }

    void add(Source source) {
        sources.put(source, new Semaphore(1));
    }

    void remove(Source source) {
        sources.remove(source);
    }

    /** Removes a source, and runs its last step once no upload of it is under way. */
    Future<?> finish(Source source, Runnable last) {
        Semaphore turn = Objects.requireNonNull(sources.remove(source));
        return pool.submit(() -> {
            turn.acquireUninterruptibly();
            last.run();
        });
    }

    private void offerTurn(Source source, Semaphore turn) {
        if (!turn.tryAcquire()) {
            return;
        }
        uploads.acquireUninterruptibly();
        try {
            if (source.takeLogTurn()) {
                pool.execute(() -> upload(source, turn));
                return;
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            if (!pool.isShutdown()) {
                LOG.warn("the upload of a log cannot begin: {}", e.toString());
            }
        }
        release(turn);
    }

    private void upload(Source source, Semaphore turn) {
        try {
            source.uploadLog();
        } finally {
            release(turn);
        }
    }

    private void release(Semaphore turn) {
        uploads.release();
        turn.release();
    }

    @Override
    public void close() {
        threads.stop(Duration.ofSeconds(1), clock, pool);
    }
}
