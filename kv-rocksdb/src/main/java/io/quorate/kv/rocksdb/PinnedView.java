package io.quorate.kv.rocksdb;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import io.quorate.api.Bytes;
import io.quorate.api.Checkpoint;
import io.quorate.api.ConsensusException;
import io.quorate.kv.HeldState;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvView;
import io.quorate.kv.state.UnpackedContents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;

/**
 * A point-in-time view of a database that can stay open for long, for snapshots, digests and held versions. Closing it
 * waits until no thread reads from it.
 *
 * <p>Invariant: while it is open, its database stays open and keeps its families.
 */
final class PinnedView implements KvContents, HeldState {

    /**
     * An iterator keeps its table files on the disk, even after a compaction has replaced them. So a long read switches
     * to a new iterator after this many bytes.
     */
    static final long ITERATOR_BYTES = 4 << 20;

    private final Contents.Pinned state;
    private final NativeDatabase db;
    private final long position;
    private final List<Family> families;
    private final Consumer<PinnedView> whenClosed;
    private final boolean abortable;

    private volatile boolean cancelled;
    private @Nullable LiveFiles kept;
    private boolean closed;

    /**
     * Opens a view of the current state.
     *
     * @param state what the view reads. Closing the view releases its snapshot, and closes its {@link WriteBacklog}
     * @param families in the order of their names
     * @param abortable whether {@link #abort} may interrupt a {@link #forEach}
     */
    PinnedView(
            Contents.Pinned state,
            long position,
            List<Family> families,
            boolean abortable,
            Consumer<PinnedView> whenClosed) {
        this.state = state;
        this.db = state.contents().db();
        this.position = position;
        this.families = families;
        this.abortable = abortable;
        this.whenClosed = whenClosed;
    }

    @Override
    public long position() {
        return position;
    }

    /** Whether this view reads the RocksDB family, under whatever name. */
    boolean holds(Family family) {
        return families.stream().anyMatch(held -> held.id() == family.id());
    }

    /** Closes the view, and interrupts a running read if the view is abortable. */
    void abort() {
        cancelled = abortable;
        close();
    }

    @Override
    public synchronized void forEach(Visitor visitor) throws IOException {
        for (Family family : families) {
            requireUsable();
            visitor.columnFamily(family.name());
            Bytes next = Bytes.EMPTY;
            while (next != null) {
                next = visitFrom(next, family, visitor);
            }
        }
    }

    /**
     * Visits entries with one iterator.
     *
     * @return the key to continue at; null at the end of the family
     */
    private @Nullable Bytes visitFrom(Bytes first, Family family, Visitor visitor) throws IOException {
        try (ReadOptions reading =
                        new ReadOptions().setSnapshot(state.snapshot()).setFillCache(false);
                Contents.Scan scan = state.contents().scan(family, reading, KeyRange.all(family.name()))) {
            KvCursor entries = scan.cursor();
            Runnable step = entries::next;
            long bytes = 0;
            for (move(() -> entries.seek(first)); entries.isValid(); move(step)) {
                requireUsable();
                Bytes key = entries.key();
                if (bytes >= ITERATOR_BYTES) {
                    return key;
                }
                Bytes value = entries.value();
                bytes += key.size() + value.size();
                visitor.entry(key, value);
            }
            return null;
        }
    }

    /** Moves a cursor, and throws the checked cause of its failure. */
    private static void move(Runnable move) throws IOException {
        try {
            move.run();
        } catch (UncheckedIOException | ConsensusException e) {
            Throwables.throwIfInstanceOf(requireNonNull(e.getCause()), IOException.class);
            throw e;
        }
    }

    /**
     * Waits for a RocksDB flush that was started when this view was opened, and lists the database's files; see
     * {@link LiveFiles#await}. The view takes over closing {@code files}.
     */
    synchronized Optional<List<Checkpoint.Part>> await(LiveFiles files) throws IOException {
        requireUsable();
        kept = files;
        return files.await(() -> cancelled);
    }

    /** The contents in the portable form of snapshots and digests, which is the same for every kind of store. */
    KvContents portable() {
        return UnpackedContents.withDeferredWrites(this, this);
    }

    @Override
    public <T> T read(Function<KvView, T> query) {
        try {
            return readNow(query);
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    private synchronized <T> T readNow(Function<KvView, T> query) throws IOException {
        requireUsable();
        TreeMap<String, Family> byName = new TreeMap<>();
        families.forEach(family -> byName.put(family.name(), family));
        try (QueryView view = new QueryView(state, byName, position)) {
            return query.apply(view);
        }
    }

    private void requireUsable() throws IOException {
        if (closed || cancelled) {
            throw new IOException("the view of " + db.directory() + " is closed");
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            if (kept != null) {
                kept.close();
            }
            Optional.ofNullable(state.contents().backlog()).ifPresent(WriteBacklog::close);
            db.release(state.snapshot());
            whenClosed.accept(this);
        }
    }
}
