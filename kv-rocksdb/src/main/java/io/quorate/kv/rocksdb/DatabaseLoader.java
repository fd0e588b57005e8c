package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.KvContents;
import io.quorate.kv.KvStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Fills a new database by ingesting complete table files, which need no compaction. The data is
 * valid and durable only after {@link #finish}.
 */
final class DatabaseLoader implements KvContents.Visitor, AutoCloseable {

    private static final long TABLE_BYTES = 64L << 20;

    private final NativeDatabase db;
    private final RocksTuning tuning;
    private final TableWriter table;
    private final TreeMap<String, Family> families = new TreeMap<>();
    private @Nullable Family current;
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
        long id = families.size();
        current = new Family(name, id, db.createFamilies(List.of(Family.nativeName(id))).get(0));
        families.put(name, current);
    }

    @Override
    public void entry(Bytes key, Bytes value) throws IOException {
        if (current == null) {
            throw new IOException("an entry without a column family");
        }
        table.put(key, value);
        if (table.bytes() >= TABLE_BYTES) {
            ingest();
        }
    }

    private void ingest() throws IOException {
        if (current != null) {
            table.ingestInto(current);
        }
    }

    /** Makes the data durable as the state at {@code position}. */
    RocksDatabase finish(long position) throws IOException {
        ingest();
        EncodedBatch batch = new EncodedBatch();
        DatabaseMetadata.putFormat(batch);
        DatabaseMetadata.putPosition(batch, position);
        families.values().forEach(family -> DatabaseMetadata.putFamily(batch, family));
        if (tuning.logged()) {
            WriteTrail.begin(batch, position);
        }
        db.writeUnlogged(batch);
        db.flush(List.of(db.system()));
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
