package io.quorate.bench.cluster;

import com.google.common.io.Closer;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates the folders in which benchmarks keep their files. */
public final class TemporaryFolder {

    /** The default parent of these folders. */
    public static final Path SYSTEM = Path.of(System.getProperty("java.io.tmpdir", "."));

    private TemporaryFolder() {}

    /** Creates a folder in {@code parent}, which is deleted with its contents by {@code closer}. */
    public static Path create(Path parent, Closer closer) throws IOException {
        Path folder = Files.createTempDirectory(parent, "quorate-bench-");
        closer.register(() -> MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE));
        return folder;
    }
}
