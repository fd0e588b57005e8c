package io.quorate.kv.rocksdb;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the manifest of a database with its own write-ahead log has lost what the last start wrote. A start
 * turns the log into tables, and adds them to the manifest one family at a time. If only the system family's part
 * survives, the {@link WriteTrail} is whole, and keys are missing.
 *
 * <p>The file {@value #NAME} holds the manifest's name, its durable size after that start, and the size's bitwise
 * complement. It is never synced, and is ignored unless all three fit.
 */
final class ManifestMark {

    static final String NAME = "manifest-size";

    private static final Logger LOG = LoggerFactory.getLogger(ManifestMark.class);

    private ManifestMark() {}

    /** Call it before RocksDB opens the database, which deletes the tables that it does not know. */
    static void check(Path directory) throws IOException {
        Path mark = directory.resolve(NAME);
        long marked;
        long size;
        try (DataInputStream in = new DataInputStream(Files.newInputStream(mark))) {
            Path manifest = current(directory);
            boolean isSame = in.readUTF().equals(String.valueOf(manifest.getFileName()));
            marked = in.readLong();
            size = isSame && in.readLong() == ~marked ? Files.size(manifest) : Long.MAX_VALUE;
        } catch (IOException unknown) {
            return;
        }
        if (size < marked) {
            throw new DamagedDatabaseException(
                    directory,
                    "has lost writes: its manifest has %d bytes, and had %d (to accept the loss, delete %s)"
                            .formatted(size, marked, mark),
                    null);
        }
    }

    /** Marks the manifest of a database that has just opened. */
    static void write(Path directory) {
        try {
            Path manifest = current(directory);
            long size;
            try (FileChannel file = FileChannel.open(manifest)) {
                size = file.size();
                // A compaction may have appended what RocksDB has not synced yet.
                file.force(true);
            }
            try (DataOutputStream out = new DataOutputStream(Files.newOutputStream(directory.resolve(NAME)))) {
                out.writeUTF(String.valueOf(manifest.getFileName()));
                out.writeLong(size);
                out.writeLong(~size);
            }
        } catch (IOException e) {
            LOG.debug("the manifest of {} stays without a mark", directory, e);
        }
    }

    private static Path current(Path directory) throws IOException {
        return ManifestCheck.current(directory).orElseThrow(() -> new IOException("no manifest is named"));
    }
}
