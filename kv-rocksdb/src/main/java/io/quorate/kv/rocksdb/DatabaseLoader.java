package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;

/**
 * Fills a new database by ingesting complete table files, which need no compaction. The data is
 * valid and durable only after {@link #finish}.
 *
 * <p>Creating a family and ingesting a file take about eight syncs together. So small families wait
 * in memory, and are then created and flushed together.
 */
final class DatabaseLoader implements KvContents.Visitor, AutoCloseable {

    private static final long TABLE_BYTES = 64L << 20;

    private static final int WAITING_BYTES_MAX = 1 << 20;

    /** What an entry takes on the heap beside its bytes. */
    private static final int ENTRY_BYTES = 100;

    private record Entry(Bytes key, Bytes value) {}

    private final NativeDatabase db;
    private final RocksTuning tuning;
    private final TableWriter table;
    private final TreeMap<String, Family> families = new TreeMap<>();

    /** The families that are not created yet, in order, with their entries so far. */
    private final Map<String, List<Entry>> waiting = new LinkedHashMap<>();

    private long waitingBytes;
    private @Nullable String current;
    private boolean finished;

    DatabaseLoader(Path directory, RocksTuning tuning) throws IOException {
        this.db = NativeDatabase.create(directory, tuning);
        this.tuning = tuning;
        this.table = new TableWriter(db);
    }

    /** Creates the contents of a new store: only the empty default column family. */
    void createDefaultFamily() throws IOException {
        columnFamily(KvStore.DEFAULT_COLUMN_FAMILY);
    }

    @Override
    public void columnFamily(String name) throws IOException {
        ingest();
        current = name;
        waiting.put(name, new ArrayList<>());
    }

    @Override
    public void entry(Bytes key, Bytes value) throws IOException {
        if (current == null) {
            throw new IOException("an entry without a column family");
        }
        List<Entry> entries = waiting.get(current);
        if (entries == null) {
            putInTable(key, value);
            return;
        }
        entries.add(new Entry(key, value));
        waitingBytes += (long) ENTRY_BYTES + key.size() + value.size();
        if (waitingBytes > WAITING_BYTES_MAX) {
            waiting.put(current, List.of());
            createWaiting();
            for (Entry entry : entries) {
                putInTable(entry.key, entry.value);
            }
        }
    }

    private void putInTable(Bytes key, Bytes value) throws IOException {
        table.put(key, value);
        if (table.bytes() >= TABLE_BYTES) {
            ingest();
        }
    }

    private void ingest() throws IOException {
        if (table.bytes() > 0) {
            table.ingestInto(Family.find(families, Objects.requireNonNull(current)));
        }
    }

    /** Creates the waiting families, and writes their entries to memtables. */
    private void createWaiting() throws IOException {
        if (waiting.isEmpty()) {
            return;
        }
        long id = families.size();
        Iterator<ColumnFamilyHandle> handles =
                db.createFamilies(
                                LongStream.range(id, id + waiting.size())
                                        .mapToObj(Family::nativeName)
                                        .toList())
                        .iterator();
        EncodedBatch batch = new EncodedBatch();
        for (Map.Entry<String, List<Entry>> next : waiting.entrySet()) {
            Family family = new Family(next.getKey(), id++, handles.next());
            families.put(family.name(), family);
            next.getValue().forEach(entry -> batch.put(family.number(), entry.key, entry.value));
        }
        db.writeUnlogged(batch);
        waiting.clear();
        waitingBytes = 0;
    }

    /** Makes the data durable as the state at {@code position}. */
    RocksDatabase finish(long position) throws IOException {
        ingest();
        createWaiting();
        EncodedBatch batch = new EncodedBatch();
        DatabaseMetadata.putFormat(batch);
        DatabaseMetadata.putPosition(batch, position);
        families.values().forEach(family -> DatabaseMetadata.putFamily(batch, family));
        if (tuning.logged()) {
            WriteTrail.begin(batch, position);
        }
        db.writeUnlogged(batch);
        List<ColumnFamilyHandle> all = new ArrayList<>(List.of(db.system()));
        families.values().forEach(family -> all.add(family.handle()));
        db.flush(all);
        RocksDatabase database = RocksDatabase.of(db, tuning, families, position);
        finished = true;
        return database;
    }

    /** Closes the database, unless it was finished. */
    @Override
    public void close() {
        table.close();
        if (!finished) {
            db.close();
        }
    }
}
