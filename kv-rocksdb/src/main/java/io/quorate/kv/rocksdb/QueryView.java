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
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ReadOptions;
import org.rocksdb.Snapshot;

/**
 * A point-in-time view of a database, for one query. No column family is deleted while it is open.
 */
final class QueryView implements KvView, AutoCloseable {

    private final Contents contents;
    private final TreeMap<String, Family> families;
    private final long position;
    private final Snapshot snapshot;
    private final ReadOptions reading;

    /**
     * The row cache; null if this view reads a {@link PinnedView}, whose state may be older than
     * the cached values.
     */
    private final @Nullable RowCache cache;

    /**
     * The cleanup tasks, the newest first. They close the iterators and their options, and the
     * snapshot if this view owns it.
     */
    private final Deque<Runnable> opened = new ArrayDeque<>();

    /**
     * The names of the column families. They are cached, since each read by a program checks that
     * its table exists.
     */
    private @Nullable List<String> names;

    /**
     * Opens a view of the current state.
     *
     * @param position the position that the view reports; it must have been applied before this
     *     call
     */
    QueryView(RocksDatabase database, long position) {
        this(
                database.contents(),
                database.cache(),
                database.families(),
                position,
                database.rocks().snapshot());
        opened.add(() -> contents.db().release(snapshot));
    }

    /** Opens a view of a RocksDB snapshot that the caller owns. */
    QueryView(
            Contents contents, TreeMap<String, Family> families, long position, Snapshot snapshot) {
        this(contents, null, families, position, snapshot);
    }

    private QueryView(
            Contents contents,
            @Nullable RowCache cache,
            TreeMap<String, Family> families,
            long position,
            Snapshot snapshot) {
        this.contents = contents;
        this.cache = cache;
        this.families = families;
        this.position = position;
        this.snapshot = snapshot;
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
        RowCache.Loader loader = () -> contents.get(family.handle(), reading, key.toByteArray());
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
        RocksCursor cursor = contents.cursor(handle(columnFamily), reading);
        opened.push(cursor::close);
        return cursor;
    }

    @Override
    public KvCursor cursor(KeyRange range) {
        Bounds bounds = new Bounds(range);
        opened.push(bounds::close);
        RocksCursor cursor = within(bounds, range);
        opened.push(cursor::close);
        return cursor;
    }

    @Override
    public Optional<KvEntry> first(KeyRange range) {
        try (Bounds bounds = new Bounds(range);
                RocksCursor cursor = within(bounds, range)) {
            return cursor.seek(range.begin())
                    ? Optional.of(new KvEntry(cursor.key(), cursor.value()))
                    : Optional.empty();
        }
    }

    private RocksCursor within(Bounds bounds, KeyRange range) {
        return contents.cursor(
                handle(range.columnFamily()), bounds.reading().setSnapshot(snapshot));
    }

    private ColumnFamilyHandle handle(String columnFamily) {
        return Family.find(families, columnFamily).handle();
    }

    @Override
    public void close() {
        opened.forEach(Runnable::run);
    }
}
