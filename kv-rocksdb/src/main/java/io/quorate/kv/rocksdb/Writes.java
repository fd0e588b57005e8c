package io.quorate.kv.rocksdb;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes to the current database of a store, or to its {@link WriteBacklog} while RocksDB cannot write its files. All
 * methods but {@link #mayBePaused} run under the store's lock for writes.
 */
final class Writes {

    private static final Logger LOG = LoggerFactory.getLogger(Writes.class);

    private final OpenDatabases databases;
    private final StoreLocks locks;
    private final long backlogBytesMax;

    /** The error with which RocksDB has refused the last write; null if it accepted that write. */
    private volatile @Nullable StoreFullException pause;

    /**
     * RocksDB's count of failed flushes and compactions when {@link #resume} last found that it accepts writes. A
     * higher count means that it may have stopped accepting them.
     */
    private volatile long checkedErrors;

    Writes(OpenDatabases databases, StoreLocks locks, RocksTuning tuning) {
        this.databases = databases;
        this.locks = locks;
        this.backlogBytesMax = tuning.backlogBytesMax();
        this.pause = databases.current().readOnlyCause();
    }

    /**
     * Writes a change atomically.
     *
     * @throws StoreFullException if neither RocksDB nor the backlog takes it
     */
    void write(PendingWrite change) throws IOException {
        RocksDatabase current = databases.current();
        try {
            current.write(change);
        } catch (StoreFullException e) {
            if (!locks.isRetryable(e) || current.rocks().isClosing()) {
                throw e;
            }
            if (pause == null) {
                paused(e);
            }
            if (current.backlogBytes() >= backlogBytesMax) {
                throw e;
            }
            locks.withoutQueries(() -> {
                current.defer(change);
                return current;
            });
        }
    }

    /** Whether {@link #resume} has anything to do. The caller holds the lock for queries. */
    boolean mayBePaused() throws IOException {
        return pause != null || databases.current().rocks().backgroundErrors() != checkedErrors;
    }

    /** The reason why writes are paused, as of the last attempt; null if they are not. */
    @Nullable
    StoreFullException pause() {
        return pause;
    }

    /** Checks whether RocksDB accepts writes again, and if so, writes the backlog to it. */
    void resume() throws IOException {
        RocksDatabase current = databases.current();
        long errors = current.rocks().backgroundErrors();
        try {
            current.writeBacklog();
        } catch (StoreFullException e) {
            paused(e);
            return;
        }
        locks.withoutQueries(() -> {
            current.removeBacklog();
            return current;
        });
        checkedErrors = errors;
        if (pause != null) {
            pause = null;
            LOG.info("the store in {} writes its files again", databases.directory());
        }
    }

    private void paused(StoreFullException cause) {
        if (pause == null) {
            LOG.warn("new writes stay in memory, and reads continue: {}", cause.getMessage());
        }
        pause = cause;
    }
}
