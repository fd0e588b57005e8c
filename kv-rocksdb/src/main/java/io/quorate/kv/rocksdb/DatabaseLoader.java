package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.rocksdb.ColumnFamilyHandle;

/**
 * Fills a new database. Large families become complete table files, which need no compaction, and small ones go through
 * memtables. The data is valid and durable only after {@link #finish}.
 *
 * <p>Each call that changes RocksDB's files takes several syncs, one after the other. So the first tables are written
 * while the database is created, what has been read is handed over in few calls, and the last tables are ingested while
 * the memtables are flushed.
 */
final class DatabaseLoader implements KvContents.Visitor, AutoCloseable {

    private static final long TABLE_BYTES = 64L << 20;

    /** A larger family is written as table files. */
    static final int SMALL_BYTES_MAX = 1 << 20;

    /** The heap that the entries of small families may take before they are handed over. */
    static final int WAITING_BYTES_MAX = 8 << 20;

    /** Ingesting syncs each table again, and nothing is read meanwhile. */
    static final int WAITING_TABLES_MAX = 16;

    /** What an entry takes on the heap beside its bytes. */
    private static final int ENTRY_BYTES = 100;

    private record Entry(Bytes key, Bytes value) {}

    /** What has been read of a family, and is not in the database yet: entries or tables. */
    private record Part(String family, List<Entry> entries, List<Path> tables) {
        Part(String family) {
            this(family, new ArrayList<>(), new ArrayList<>());
        }
    }

    private final RocksTuning tuning;
    private final long tableBytes;
    private final TableWriter table;
    private final DatabaseCreation creation;
    private final TreeMap<String, Family> families = new TreeMap<>();

    /** The last one is being read. */
    private final List<Part> waiting = new ArrayList<>();

    private long waitingBytes;
    private int waitingTables;

    /** The size of the family that is being read. */
    private long familyBytes;

    private boolean finished;

    DatabaseLoader(Path directory, RocksTuning tuning) {
        this(directory, tuning, TABLE_BYTES);
    }

    DatabaseLoader(Path directory, RocksTuning tuning, long tableBytes) {
        this.tableBytes = tableBytes;
        this.tuning = tuning;
        this.table = new TableWriter(directory, tuning);
        try {
            this.creation = new DatabaseCreation(directory, tuning);
        } catch (RuntimeException | Error e) {
            table.close();
            throw e;
        }
    }

    /** Creates the contents of a new store: only the empty default column family. */
    void createDefaultFamily() throws IOException {
        columnFamily(KvStore.DEFAULT_COLUMN_FAMILY);
    }

    @Override
    public void columnFamily(String name) throws IOException {
        endFamily();
        if (isFull()) {
            handOver();
        }
        waiting.add(new Part(name));
    }

    @Override
    public void entry(Bytes key, Bytes value) throws IOException {
        if (waiting.isEmpty()) {
            throw new IOException("an entry without a column family");
        }
        List<Entry> entries = current().entries;
        entries.add(new Entry(key, value));
        familyBytes += (long) ENTRY_BYTES + key.size() + value.size();
        if (familyBytes > SMALL_BYTES_MAX) {
            for (Entry entry : entries) {
                table.put(entry.key, entry.value);
            }
            entries.clear();
        }
        if (table.bytes() >= tableBytes) {
            endTable();
            if (isFull()) {
                Part rest = new Part(current().family);
                handOver();
                waiting.add(rest);
            }
        }
    }

    private Part current() {
        return waiting.get(waiting.size() - 1);
    }

    private boolean isFull() {
        return waitingBytes > WAITING_BYTES_MAX || waitingTables >= WAITING_TABLES_MAX;
    }

    private void endTable() throws IOException {
        if (table.bytes() > 0) {
            current().tables.add(table.finish());
            waitingTables++;
        }
    }

    private void endFamily() throws IOException {
        endTable();
        waitingBytes += familyBytes > SMALL_BYTES_MAX ? 0 : familyBytes;
        familyBytes = 0;
    }

    private void handOver() throws IOException {
        NativeDatabase db = creation.await();
        createFamilies(db);
        db.writeUnlogged(waitingEntries());
        ingestTables(db);
        waiting.clear();
        waitingBytes = 0;
        waitingTables = 0;
    }

    private void createFamilies(NativeDatabase db) throws IOException {
        List<String> names = waiting.stream()
                .map(Part::family)
                .filter(n -> !families.containsKey(n))
                .toList();
        if (names.isEmpty()) {
            return;
        }
        long firstId = families.size();
        List<ColumnFamilyHandle> handles = db.createFamilies(LongStream.range(firstId, firstId + names.size())
                .mapToObj(Family::nativeName)
                .toList());
        for (int i = 0; i < names.size(); i++) {
            families.put(names.get(i), new Family(names.get(i), firstId + i, handles.get(i)));
        }
    }

    private EncodedBatch waitingEntries() {
        EncodedBatch batch = new EncodedBatch();
        for (Part part : waiting) {
            int family = Family.find(families, part.family).number();
            part.entries.forEach(entry -> batch.put(family, entry.key, entry.value));
        }
        return batch;
    }

    private void ingestTables(NativeDatabase db) throws IOException {
        for (Part part : waiting) {
            if (!part.tables.isEmpty()) {
                db.ingest(Family.find(families, part.family).handle(), part.tables);
            }
        }
    }

    /** Makes the data durable as the state at {@code position}. */
    RocksDatabase finish(long position) throws IOException {
        endFamily();
        NativeDatabase db = creation.await();
        createFamilies(db);
        EncodedBatch batch = waitingEntries();
        DatabaseMetadata.putFormat(batch);
        DatabaseMetadata.putPosition(batch, position);
        families.values().forEach(family -> DatabaseMetadata.putFamily(batch, family));
        if (tuning.logged()) {
            WriteTrail.begin(batch, position);
        }
        db.writeUnlogged(batch);
        List<ColumnFamilyHandle> all = List.copyOf(db.handles().values());
        db.beginFlush(all);
        ingestTables(db);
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
            creation.abandon();
        }
    }
}
