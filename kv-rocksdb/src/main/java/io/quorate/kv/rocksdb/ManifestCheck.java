package io.quorate.kv.rocksdb;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Checks that an open database still has its manifest, and the file {@code CURRENT} that names it. RocksDB itself reads
 * them only when it opens, but each checkpoint copies them.
 */
final class ManifestCheck {

    private static final Pattern CURRENT = Pattern.compile("MANIFEST-\\d+\n");

    /** A failed check is repeated, because RocksDB may switch to a new manifest during the check. */
    private static final int ATTEMPTS_MAX = 2;

    private ManifestCheck() {}

    static void requirePresent(Path directory) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            if (isPresent(directory)) {
                return;
            }
        }
        throw new DamagedDatabaseException(directory, "has lost its manifest, or the file CURRENT that names it", null);
    }

    private static boolean isPresent(Path directory) throws IOException {
        try {
            Optional<Path> manifest = current(directory);
            return manifest.isPresent() && Files.size(manifest.get()) > 0;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    /** The manifest that the file {@code CURRENT} names; empty if that file is damaged. */
    static Optional<Path> current(Path directory) throws IOException {
        String name = Files.readString(directory.resolve("CURRENT"), StandardCharsets.ISO_8859_1);
        return CURRENT.matcher(name).matches() ? Optional.of(directory.resolve(name.strip())) : Optional.empty();
    }
}
