package io.quorate.cli.tls;

import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Creates files that only their owner may read: keys and tokens. */
public final class SecretFiles {
    private SecretFiles() {}

    /**
     * Creates a file with a text in UTF-8. The file is durable when this returns.
     *
     * @throws java.nio.file.FileAlreadyExistsException if it exists
     */
    public static void write(Path file, String text) throws IOException {
        PrivateFiles.createFile(file);
        Files.writeString(file, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        DurableFiles.syncDirectory(file.toAbsolutePath().resolveSibling(""));
    }
}
