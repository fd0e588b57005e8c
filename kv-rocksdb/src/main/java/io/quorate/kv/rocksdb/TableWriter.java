package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileWriter;

/** Writes entries in the order of their keys to table files, which a database can ingest. */
final class TableWriter implements AutoCloseable {

    private final Path directory;
    private final NativeOptions databaseOptions;
    private final Options options;
    private final EnvOptions environment = new EnvOptions();
    private final SstFileWriter writer;
    private int finished;
    private long bytes;

    /** @param directory of the database, which need not be created yet */
    TableWriter(Path directory, RocksTuning tuning) {
        this.directory = directory;
        this.databaseOptions = new NativeOptions(tuning, FileScale.at(directory));
        this.options = new Options(databaseOptions.database(), databaseOptions.family());
        environment.setBytesPerSync(options.bytesPerSync());
        this.writer = new SstFileWriter(environment, options);
    }

    /** The size of the keys and values since the last {@link #finish}. */
    long bytes() {
        return bytes;
    }

    /** Adds an entry, whose key is not empty. */
    void put(Bytes key, Bytes value) throws IOException {
        try {
            if (bytes == 0) {
                writer.open(path(finished).toString());
            }
            writer.put(key.toByteArray(), value.toByteArray());
            bytes += (long) key.size() + value.size();
        } catch (RocksDBException e) {
            throw RocksErrors.of(directory, "cannot be written", e);
        }
    }

    /** Finishes the current file, which has an entry, and returns it. The next entry starts one. */
    Path finish() throws IOException {
        try {
            writer.finish();
        } catch (RocksDBException e) {
            throw RocksErrors.of(directory, "cannot be written", e);
        }
        bytes = 0;
        return path(finished++);
    }

    private Path path(int number) {
        return directory.resolve("ingested-" + number + ".part");
    }

    @Override
    public void close() {
        writer.close();
        environment.close();
        options.close();
        databaseOptions.close();
    }
}
