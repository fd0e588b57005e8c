package io.quorate.kv.rocksdb;

import io.quorate.api.ConsensusError;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The locks of a {@link RocksKvStore}, and the state that they guard: whether the store is closed, and whether a write
 * has failed.
 *
 * <p>The locks are always taken in the order of their fields.
 */
final class StoreLocks {

    private static final Logger LOG = LoggerFactory.getLogger(StoreLocks.class);

    /** The delay between two attempts to write to a full disk. */
    private static final long RETRY_NANOS = 100_000_000;

    /** An action under a lock. */
    interface Action<T> {
        T run() throws IOException;
    }

    /** Held to write, or to keep other threads from writing. */
    private final Lock writing = new ReentrantLock();

    /** Held to flush, or to create or remove RocksDB's families. */
    private final Lock familiesFixed = new ReentrantLock();

    /**
     * Shared by queries. Held exclusively to create or drop column families, to replace the database, and to close it.
     */
    private final ReadWriteLock access = new ReentrantReadWriteLock();

    private final String directory;
    private final boolean logged;
    private volatile boolean closed;

    /** The failure after which all writes are refused. Guarded by {@link #writing}. */
    private @Nullable IOException failure;

    /**
     * @param directory names the store in messages
     * @param logged see {@link RocksTuning#logged}
     */
    StoreLocks(String directory, boolean logged) {
        this.directory = directory;
        this.logged = logged;
    }

    /** Runs a query. Other queries and plain writes may run at the same time. */
    <T> T read(Action<T> query) {
        return unchecked(access.readLock(), () -> {
            requireOpen();
            return query.run();
        });
    }

    /** Runs a write. If it fails and is not {@link #isRetryable}, all later writes are refused. */
    <T> T write(Action<T> write) {
        return unchecked(writing, () -> {
            requireWritable();
            try {
                return write.run();
            } catch (IOException e) {
                if (!isRetryable(e)) {
                    failure = e;
                }
                throw e;
            }
        });
    }

    /**
     * As {@link #write}, but does nothing if an earlier write has failed. Reporting that failure is left to the caller
     * of the earlier write.
     */
    <T> Optional<T> writeUnlessFailed(Action<Optional<T>> write) {
        return unchecked(writing, () -> hasFailed() ? Optional.empty() : write(write));
    }

    /**
     * As {@link #write}, but retries while the disk is full, until the store is closed or the thread is interrupted.
     * Holds no lock while it waits.
     */
    <T> T writeWhenSpaceIsFree(Action<T> write) {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                return write(write);
            } catch (UncheckedIOException e) {
                if (!(e.getCause() instanceof StoreFullException full)
                        || !isRetryable(full)
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                if (isFirst) {
                    LOG.warn("writes wait, and so do reads that need them: {}", full.getMessage());
                }
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }

    /**
     * Whether a failed write may be retried. That is so for a full disk if RocksDB's write-ahead log is off: nothing of
     * the write was stored, and earlier writes stay in memory until they are flushed.
     */
    boolean isRetryable(IOException failed) {
        return failed instanceof StoreFullException && !logged;
    }

    /** Runs an action while no other thread writes. A failure does not affect later writes. */
    <T> T withoutOtherWrites(Action<T> action) throws IOException {
        return holding(writing, action);
    }

    /**
     * Runs an action while no other thread flushes, or creates or removes RocksDB's families. Writes continue, unless
     * they need a new family.
     */
    <T> T withFixedFamilies(Action<T> action) throws IOException {
        return holding(familiesFixed, action);
    }

    /** Runs an action while no query or flush runs. The caller must already hold the lock for writes. */
    <T> T exclusively(Action<T> action) throws IOException {
        return holding(familiesFixed, () -> holding(access.writeLock(), action));
    }

    /** Runs an action while no query runs. The caller must already exclude other writes. */
    <T> T withoutQueries(Action<T> action) throws IOException {
        return holding(access.writeLock(), action);
    }

    /** Marks the store as closed, and closes its resources under all locks. Does nothing if it is closed already. */
    void closeOnce(Closeable resources) {
        unchecked(
                writing,
                () -> exclusively(() -> {
                    if (!closed) {
                        closed = true;
                        resources.close();
                    }
                    return closed;
                }));
    }

    /** Makes all later writes fail. The caller must hold the lock for writes. */
    void refuseWrites(IOException cause) {
        failure = cause;
    }

    boolean hasFailed() {
        return failure != null;
    }

    void requireOpen() {
        if (closed) {
            throw new ConsensusError.Closed().asException();
        }
    }

    void requireWritable() throws IOException {
        requireOpen();

        if (failure != null) {
            throw new IOException(
                    "the store in " + directory + " takes no writes since one failed: " + failure.getMessage(),
                    failure);
        }
    }

    private static <T> T unchecked(Lock lock, Action<T> action) {
        try {
            return holding(lock, action);
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    private static <T> T holding(Lock lock, Action<T> action) throws IOException {
        lock.lock();
        try {
            return action.run();
        } finally {
            lock.unlock();
        }
    }
}
