package io.quorate.backup.schedule;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests on a {@link Cluster}. */
abstract class BackupRig {
    @TempDir
    Path folder;

    final MemoryStore store = new MemoryStore();

    final Cluster cluster(String... settings) throws IOException {
        Map<String, String> given = new HashMap<>();
        for (int i = 0; i < settings.length; i += 2) {
            given.put(settings[i], settings[i + 1]);
        }
        return new Cluster(folder, store, "history", given);
    }
}
