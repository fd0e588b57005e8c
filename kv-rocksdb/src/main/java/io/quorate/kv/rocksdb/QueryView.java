package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import io.quorate.kv.KvCursor;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvView;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.Snapshot;

/** A point-in-time view of a database, for one query. No column family is deleted while it is open. */
final class QueryView implements KvView, AutoCloseable {

    private final Contents contents;
    private final TreeMap<String, Family> families;
    private final long position;
    private final Snapshot snapshot;
    private final ReadOptions reading;

    /** The row cache; null if this view reads a {@link PinnedView}, whose state may be older than the cached values. */
    private final @Nullable RowCache cache;

    /**
     * The cleanup tasks, the newest first. They close the iterators and their options, and the snapshot if this view
     * owns it.
     */
    private final Deque<Runnable> opened = new ArrayDeque<>();

    /** The names of the column families. They are cached, since each read by a program checks that its table exists. */
    private @Nullable List<String> names;

    /**
     * Opens a view of the current state.
     *
     * @param position the position that the view reports; it must have been applied before this call
     */
    QueryView(RocksDatabase database, long position) {
        this(database.pin(), database.cache(), database.families(), position);
        opened.add(() -> contents.db().release(snapshot));
    }

    /** Opens a view of a RocksDB snapshot that the caller owns. */
    QueryView(Contents.Pinned state, TreeMap<String, Family> families, long position) {
        this(state, null, families, position);
    }

    private QueryView(
            Contents.Pinned state, @Nullable RowCache cache, TreeMap<String, Family> families, long position) {
        this.contents = state.contents();
        this.cache = cache;
        this.families = families;
        this.position = position;
        this.snapshot = state.snapshot();
        this.reading = new ReadOptions().setSnapshot(snapshot);
        opened.add(reading::close);
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public List<String> columnFamilies() {
        if (names == null) {
            names = List.copyOf(families.keySet());
        }
        return names;
    }

    @Override
    public Optional<Bytes> get(String columnFamily, Bytes key) {
        Family family = Family.find(families, columnFamily);
        RowCache.Loader loader = () -> contents.get(family, reading, key);
        try {
            return cache == null
                    ? Optional.ofNullable(loader.load()).map(Bytes::wrap)
                    : cache.get(family.number(), key, position, loader);
        } catch (IOException e) {
            throw DamagedDatabaseException.unchecked(e);
        }
    }

    @Override
    public KvCursor cursor(String columnFamily) {
        return keepOpen(scan(KeyRange.all(columnFamily), reading));
    }

    @Override
    public KvCursor cursor(KeyRange range) {
        Bounds bounds = new Bounds(range);
        opened.push(bounds::close);
        return keepOpen(within(bounds, range));
    }

    private KvCursor keepOpen(Contents.Scan scan) {
        opened.push(scan::close);
        return scan.cursor();
    }

    @Override
    public Optional<KvEntry> first(KeyRange range) {
        try (Bounds bounds = new Bounds(range);
                Contents.Scan scan = within(bounds, range)) {
            KvCursor cursor = scan.cursor();
            return cursor.seek(range.begin())
                    ? Optional.of(new KvEntry(cursor.key(), cursor.value()))
                    : Optional.empty();
        }
    }

    private Contents.Scan within(Bounds bounds, KeyRange range) {
        return scan(range, bounds.reading().setSnapshot(snapshot));
    }

    private Contents.Scan scan(KeyRange range, ReadOptions options) {
        return contents.scan(Family.find(families, range.columnFamily()), options, range);
    }

    @Override
    public void close() {
        opened.forEach(Runnable::run);
    }
}
