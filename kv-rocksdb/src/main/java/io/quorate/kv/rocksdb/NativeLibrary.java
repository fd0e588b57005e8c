package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/**
 * Loads RocksDB's native library. The operating system can load it only from a file, so the library is copied from its
 * jar to the temporary folder. It is deleted there as soon as it is loaded, so a killed process leaves nothing behind.
 */
final class NativeLibrary {

    private static final String VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private static boolean loaded;

    private NativeLibrary() {}

    /**
     * Has to be called before RocksDB is used. Does nothing the second time.
     *
     * @throws IOException if it cannot be loaded; the message names the temporary folder
     */
    static synchronized void load() throws IOException {
        if (!loaded) {
            load(temporary(System.getenv()));
            loaded = true;
        }
    }

    /** The folder that RocksDB's environment variable names, or else the JVM's temporary folder. */
    static Path temporary(Map<String, String> environment) {
        String named = environment.getOrDefault(VARIABLE, "");
        return Path.of(named.isEmpty() ? System.getProperty("java.io.tmpdir") : named)
                .toAbsolutePath();
    }

    private static void load(Path temporary) throws IOException {
        try {
            Path own = Files.createTempDirectory(temporary, "quorate-rocksdb-");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(own.toString());
                RocksDB.loadLibrary();
            } finally {
                delete(own);
            }
        } catch (IOException | LinkageError | RuntimeException e) {
            throw new IOException(
                    "RocksDB's native library cannot be loaded through the temporary folder "
                            + temporary
                            + ", which must be there, be writable, have 20 MB free and allow"
                            + " programs (no noexec); "
                            + VARIABLE
                            + "=DIR names another: "
                            + e,
                    e);
        }
    }

    private static void delete(Path folder) {
        try {
            StoreDirectory.deleteTree(folder);
        } catch (IOException e) {
            // Some systems lock a loaded library until the process exits. RocksDB's loader deletes
            // the library file at exit, so delete its folder then too.
            folder.toFile().deleteOnExit();
        }
    }
}
