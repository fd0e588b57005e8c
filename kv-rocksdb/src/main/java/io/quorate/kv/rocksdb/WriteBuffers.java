package io.quorate.kv.rocksdb;

import com.google.common.collect.Lists;
import com.google.common.util.concurrent.Uninterruptibles;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The newest writes of a database, which wait in the heap until RocksDB can take thousands of rows as one sorted batch.
 * Its memtable inserts those several times faster than a few scattered ones, and never gets a row that was overwritten
 * meanwhile.
 *
 * <p>Writes go to the <em>open</em> buffer. When that is full it is <em>sealed</em>, and another thread hands it to
 * RocksDB while the next one fills. One thread adds writes at a time; any thread may call the other methods.
 *
 * <p>Invariant: RocksDB gets the buffers in their order, each atomically with its position. So a crash loses only the
 * newest writes, as it does those in a memtable.
 */
final class WriteBuffers {

    /** Where the buffers go. */
    interface Target {
        /** Writes a batch atomically, and returns false if it cannot do that now. */
        boolean write(EncodedBatch batch, long position) throws IOException;
    }

    /**
     * The buffered rows at one moment.
     *
     * @param epoch changes when a buffer is sealed or removed. While it is the same, RocksDB has no write that is newer
     *     than these rows, unless there are none
     */
    record State(RowBuffer.@Nullable Prefix open, RowBuffer.@Nullable Prefix sealed, long epoch) {

        static final State EMPTY = new State(null, null, 0);

        /** The newest row of a key; null if there is none. */
        @Nullable
        Row get(int family, Bytes key) {
            Row row = open == null ? null : open.get(family, key);
            return row != null || sealed == null ? row : sealed.get(family, key);
        }

        /** The buffers that have rows of a family, the older one first. */
        List<RowBuffer.Prefix> of(int family) {
            List<RowBuffer.Prefix> found = new ArrayList<>(2);
            if (sealed != null && sealed.versionOf(family) > 0) {
                found.add(sealed);
            }
            if (open != null && open.versionOf(family) > 0) {
                found.add(open);
            }
            return found;
        }

        /** The newest row of each key of a family. */
        Map<Bytes, Row> newestRows(int family) {
            Map<Bytes, Row> newest = new HashMap<>();
            for (RowBuffer.Prefix buffer : Lists.reverse(of(family))) {
                buffer.forEachRow(family, row -> newest.putIfAbsent(row.key(), row));
            }
            return newest;
        }

        /** A number that changes whenever the rows of a family do; 0 if it has none. */
        long versionOf(int family) {
            if (of(family).isEmpty()) {
                return 0;
            }
            return ((epoch + 1) << Integer.SIZE) + (open == null ? 0 : open.versionOf(family));
        }
    }

    /** A buffer has at most one row for this many bytes of its size, which bounds its indexes. */
    private static final int BYTES_PER_ROW = 256;

    /** Long enough for another thread to write a buffer, unless RocksDB has stopped writes. */
    private static final Duration DRAIN_WAIT = Duration.ofSeconds(1);

    private final SharedResources shared;

    /** Held while buffers are written. It is taken before this object's lock. */
    private final Lock draining = new ReentrantLock();

    /** Replaced under this object's lock. */
    private volatile State state = State.EMPTY;

    /** The failure of a buffer's write, which is never tried again. */
    private volatile @Nullable IOException failure;

    WriteBuffers(SharedResources shared) {
        this.shared = shared;
    }

    State state() {
        return state;
    }

    /**
     * Opens a view of one moment.
     *
     * @param open takes a snapshot of RocksDB, to be read below the given rows
     * @param release closes a view whose snapshot may be newer than its rows
     */
    <T> T pin(Function<State, T> open, Consumer<T> release) {
        while (true) {
            State before = state;
            T view = open.apply(before);
            if (state.epoch == before.epoch) {
                return view;
            }
            release.accept(view);
        }
    }

    /** Whether these rows fit into an empty buffer. */
    boolean accepts(List<Row> rows, long rowBytes) {
        return fits(RowBuffer.bytesOf(rows, rowBytes), rows.size(), shared.rowBufferBytesOfOne());
    }

    private static boolean fits(long bytes, int rows, int bytesMax) {
        return bytes <= bytesMax && rows <= bytesMax / BYTES_PER_ROW;
    }

    /**
     * Adds a write. If both buffers are full, it first writes the sealed one.
     *
     * @param rowBytes the size of the keys and values
     * @param target waits until it can write
     * @throws IOException if that fails, or an earlier buffer has failed; nothing is added then
     */
    void add(List<Row> rows, long rowBytes, long position, Target target) throws IOException {
        requireNoFailure();
        RowBuffer.Prefix open = state.open;
        int bytesMax = shared.rowBufferBytesOfOne();
        boolean isFull = open != null
                && !fits(open.bytes() + RowBuffer.bytesOf(rows, rowBytes), open.count() + rows.size(), bytesMax);
        if (isFull) {
            draining.lock();
            try {
                writeSealed(target);
            } finally {
                draining.unlock();
            }
            seal();
        }
        append(rows, rowBytes, position, isFull ? bytesMax : 0, bytesMax);
    }

    private synchronized void append(List<Row> rows, long rowBytes, long position, int initialBytes, int bytesMax) {
        RowBuffer.Prefix open = state.open;
        RowBuffer buffer = open == null ? new RowBuffer(initialBytes) : open.buffer();
        state = new State(buffer.add(rows, rowBytes, position, bytesMax), state.sealed, state.epoch);
        if (open == null) {
            shared.onRowBufferOpened();
        }
    }

    /** Seals the open buffer, unless another one is sealed. */
    synchronized void seal() {
        if (state.open != null && state.sealed == null) {
            state = new State(null, state.open, state.epoch + 1);
            shared.onRowBufferClosed();
        }
    }

    boolean hasSealed() {
        return state.sealed != null;
    }

    /**
     * Writes all that was added before this call. No other thread writes a buffer in between, since its target may be
     * another one.
     *
     * @param target waits until it can write
     */
    void drain(Target target) throws IOException {
        draining.lock();
        try {
            writeBoth(target);
        } finally {
            draining.unlock();
        }
    }

    /** As {@link #drain}, but returns false if the target cannot write, or another thread waits for it. */
    boolean tryDrain(Target target) throws IOException {
        if (!Uninterruptibles.tryLockUninterruptibly(draining, DRAIN_WAIT)) {
            return false;
        }
        try {
            return writeBoth(target);
        } finally {
            draining.unlock();
        }
    }

    private boolean writeBoth(Target target) throws IOException {
        boolean isWritten = writeSealed(target);
        seal();
        return isWritten && writeSealed(target);
    }

    /** Writes the sealed buffer, if the target can, and no other thread is writing one. */
    void tryWriteSealed(Target target) throws IOException {
        if (draining.tryLock()) {
            try {
                writeSealed(target);
            } finally {
                draining.unlock();
            }
        }
    }

    private boolean writeSealed(Target target) throws IOException {
        requireNoFailure();
        RowBuffer.Prefix sealed = state.sealed;
        if (sealed == null) {
            return true;
        }
        EncodedBatch batch = new EncodedBatch();
        batch.addSorted(sealed.rows());
        DatabaseMetadata.putPosition(batch, sealed.position());
        try {
            if (!target.write(batch, sealed.position())) {
                return false;
            }
        } catch (StoreFullException retryable) {
            throw retryable;
        } catch (IOException e) {
            failure = e;
            throw e;
        }
        removeSealed();
        return true;
    }

    private synchronized void removeSealed() {
        state = new State(state.open, null, state.epoch + 1);
    }

    private void requireNoFailure() throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw failed;
        }
    }

    /** Forgets all rows, when the database is no longer the current one. */
    synchronized void discard() {
        if (state.open != null) {
            shared.onRowBufferClosed();
        }
        state = new State(null, null, state.epoch + 1);
    }
}
