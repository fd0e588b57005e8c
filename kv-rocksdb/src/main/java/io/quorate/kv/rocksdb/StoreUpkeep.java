package io.quorate.kv.rocksdb;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The slow work of a store, which runs on a thread of its own so that no write waits for it: handing buffered rows to
 * RocksDB, creating spare families, removing dropped ones, and adapting to a disk that is short of space.
 */
final class StoreUpkeep {

    private static final Logger LOG = LoggerFactory.getLogger(StoreUpkeep.class);

    /** A round runs after this many bytes of writes if it may have work, and after each drop. */
    private static final long ROUND_BYTES = 256 << 10;

    /** Spare families are created when there are fewer than this. */
    static final int SPARES_MIN = 2;

    /**
     * Removing dropped families takes a flush of all others. So they wait until there are this many, or until they take
     * {@link #DROPPED_BYTES_MAX}.
     */
    static final int DROPPED_MAX = 8;

    private static final long DROPPED_BYTES_MAX = 16 << 20;

    private static final int CHECKS_MAX = 30;

    private final OpenDatabases databases;
    private final StoreLocks locks;
    private final StoreShare share;
    private final long unflushedBytesMax;

    /** Has a thread only while there is work, and at most one round that waits. */
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            10,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(1),
            new ThreadFactoryBuilder()
                    .setDaemon(true)
                    .setNameFormat("store-upkeep")
                    .build(),
            new ThreadPoolExecutor.DiscardPolicy());

    /** The number of calls of {@link #check} in a row that have found dropped families. */
    private final AtomicInteger checksWithDropped = new AtomicInteger();

    /** The bytes that were written since the last round. Guarded by the lock for writes. */
    private long writtenBytes;

    /** The bytes that were written since a round has found {@link #flushedPosition} changed. */
    private final AtomicLong unflushedBytes = new AtomicLong();

    /** Guarded by the lock that fixes the families. */
    private long flushedPosition;

    /** False until the store has taken enough writes to have a family that is too large to be emptied. */
    private volatile boolean wantsSpares;

    StoreUpkeep(OpenDatabases databases, StoreLocks locks, RocksTuning tuning) {
        this.databases = databases;
        this.locks = locks;
        this.unflushedBytesMax = tuning.logged() ? Long.MAX_VALUE : tuning.backlogBytesMax() / 2;
        this.share = new StoreShare(tuning, () -> thread.execute(this::run));
    }

    /** Starts a round if a write calls for one. The caller holds the lock for writes. */
    void written(PendingWrite change) {
        long bytes = WriteBacklog.bytesOf(change);
        unflushedBytes.addAndGet(bytes);
        writtenBytes += bytes;
        if (writtenBytes >= ROUND_BYTES || !change.dropped().isEmpty()) {
            writtenBytes = 0;
            wantsSpares = true;
            if (mayHaveWork()) {
                thread.execute(this::run);
            }
        }
    }

    /** False for the only store of a node, on a large disk, while no buffer is sealed and no family comes or goes. */
    boolean mayHaveWork() {
        RocksDatabase database = databases.current();
        return database.buffers().hasSealed()
                || share.isShared()
                || database.compactions().mayLackScale()
                || database.pool().hasDropped()
                || database.pool().spares() < SPARES_MIN;
    }

    /**
     * Called once a second, under the lock for queries. Starts a round if the free space or a sealed buffer calls for
     * one, or if dropped families have waited for long, however few they are.
     */
    void check(long freeBytes) throws IOException {
        RocksDatabase current = databases.current();
        share.check(current);
        int checks = checksWithDropped.updateAndGet(
                before -> current.removableFamilies().isEmpty() ? 0 : before + 1);
        if (current.compactions().needsRescaling(freeBytes) || current.buffers().hasSealed() || checks >= CHECKS_MAX) {
            thread.execute(this::run);
        }
    }

    /** See {@link io.quorate.kv.KvStore#reclaimSpace}. */
    boolean reclaimSpace() throws IOException {
        return locks.withFixedFamilies(() -> {
            locks.requireOpen();
            RocksDatabase current = databases.current();
            if (!current.isWritable() || !current.rocks().hasSpaceForFamilies()) {
                return false;
            }
            current.compactions().rescale(current.handles());
            boolean isDrained = current.tryDrainBuffers();
            if (current.hasUnflushedWrites() || !current.removableFamilies().isEmpty()) {
                current.flush();
            }
            return current.compactions().advance(current.handles()) && isDrained;
        });
    }

    /** Runs a round on the calling thread. */
    void run() {
        try {
            locks.withFixedFamilies(() -> {
                RocksDatabase current = databases.current();
                if (!current.rocks().isClosing() && current.isWritable()) {
                    tidy(current);
                }
                return current;
            });
        } catch (StoreFullException e) {
            LOG.debug("the upkeep of {} waits for space", databases.directory(), e);
        } catch (IOException e) {
            LOG.warn("the upkeep of {} has failed: {}", databases.directory(), e.getMessage());
        }
    }

    private void tidy(RocksDatabase database) throws IOException {
        database.tryWriteSealed();
        limitUnflushedWrites(database);
        database.compactions().rescale(database.handles());
        share.tidy(database);
        List<Family> dropped = database.removableFamilies();
        if (dropped.size() >= DROPPED_MAX
                || bytesOf(database, dropped) >= DROPPED_BYTES_MAX
                || checksWithDropped.get() >= CHECKS_MAX) {
            checksWithDropped.set(0);
            database.flush();
        }
        if (wantsSpares && database.pool().spares() < SPARES_MIN) {
            // A client that has dropped several families is likely to go on.
            database.reserveFamilies(SPARES_MIN + Math.min(DROPPED_MAX, 2 * dropped.size()));
        }
    }

    /**
     * Rows that are overwritten in a buffer fill no memtable. But a restart applies them again, on a full disk into the
     * {@link WriteBacklog}, so they must lead to a flush too.
     */
    private void limitUnflushedWrites(RocksDatabase database) throws IOException {
        long flushed = DatabaseMetadata.flushedPosition(database.rocks());
        if (flushed != flushedPosition) {
            flushedPosition = flushed;
            unflushedBytes.set(0);
        } else if (unflushedBytes.get() >= unflushedBytesMax) {
            database.flush();
        }
    }

    private static long bytesOf(RocksDatabase database, List<Family> families) throws IOException {
        long bytes = 0;
        for (Family family : families) {
            bytes += FamilyLoad.of(database.rocks(), family.handle()).bytes();
        }
        return bytes;
    }

    /** Ends the thread. A round that still begins does nothing. */
    void close() {
        share.close();
        thread.shutdown();
    }
}
