package io.quorate.kv.rocksdb;

import io.quorate.api.CheckpointFormat;
import io.quorate.api.Progress;
import io.quorate.kv.KvSnapshotFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/** Verifies and exports checkpoints: snapshots that consist of copies of a store's table files and manifest. */
public final class RocksCheckpointFormat implements CheckpointFormat {

    /** Reads a database that is open. */
    private interface Reader {
        void read(RocksDatabase database) throws IOException;
    }

    @Override
    public String name() {
        return "rocksdb";
    }

    @Override
    public String description() {
        return "the files of a key-value store in RocksDB";
    }

    @Override
    public void verify(long position, Map<String, Path> files, Set<String> copied) throws IOException {
        read(position, files, database -> {});
        for (Map.Entry<String, Path> file : files.entrySet()) {
            if (copied.contains(file.getKey()) && LiveFiles.isTable(file.getKey())) {
                TableScrub.verify(file.getValue());
                Progress.tick();
            }
        }
    }

    @Override
    public void export(long position, Map<String, Path> files, OutputStream out) throws IOException {
        read(position, files, database -> {
            try (PinnedView view = database.view(position, false)) {
                KvSnapshotFormat.write(view.portable(), out);
            }
        });
    }

    /**
     * RocksDB finds files by their original names, so this opens the checkpoint through a directory of symbolic links.
     */
    private static void read(long position, Map<String, Path> files, Reader reader) throws IOException {
        NativeLibrary.load();
        Path directory = Files.createTempDirectory(NativeLibrary.temporary(System.getenv()), "quorate-checkpoint-");
        try {
            for (Map.Entry<String, Path> file : files.entrySet()) {
                Files.createSymbolicLink(
                        directory.resolve(file.getKey()), file.getValue().toAbsolutePath());
            }
            read(position, DatabaseOpening.readOnly(directory, RocksTuning.FOR_CHECKPOINTS), reader);
        } finally {
            StoreDirectory.deleteTree(directory);
        }
    }

    private static void read(long position, RocksDatabase database, Reader reader) throws IOException {
        try {
            if (database.position() != position) {
                throw new IOException("the checkpoint is at position " + database.position() + ", not " + position);
            }
            reader.read(database);
        } finally {
            database.close();
        }
    }
}
