package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/** Writes entries in the order of their keys to a table file, and has a database ingest it. */
final class TableWriter implements AutoCloseable {

    private final NativeDatabase db;
    private final Path path;
    private final Options options;
    private final EnvOptions environment = new EnvOptions();
    private final SstFileWriter writer;
    private long bytes;

    TableWriter(NativeDatabase db) {
        this.db = db;
        this.path = db.directory().resolve("ingested.part");
        this.options = db.tableOptions();
        environment.setBytesPerSync(options.bytesPerSync());
        this.writer = new SstFileWriter(environment, options);
    }

    /** The size of the keys and values since the last {@link #ingestInto}. */
    long bytes() {
        return bytes;
    }

    /** Adds an entry, whose key is not empty. */
    void put(Bytes key, Bytes value) throws IOException {
        try {
            if (bytes == 0) {
                writer.open(path.toString());
            }
            writer.put(key.toByteArray(), value.toByteArray());
            bytes += (long) key.size() + value.size();
        } catch (RocksDBException e) {
            throw db.failure("cannot be written", e);
        }
    }

    /** Finishes and ingests the current file, if there is one. The next entry starts a new file. */
    void ingestInto(Family family) throws IOException {
        if (bytes == 0) {
            return;
        }
        try {
            writer.finish();
        } catch (RocksDBException e) {
            throw db.failure("cannot be written", e);
        }
        db.ingest(family.handle(), path);
        bytes = 0;
    }

    @Override
    public void close() {
        writer.close();
        environment.close();
        options.close();
    }
}
