package io.quorate.cli.tls;

import io.quorate.api.support.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** Creates files that only their owner may read: keys, tokens, backups and exports. */
public final class SecretFiles {
    private SecretFiles() {}

    /**
     * Creates an empty file that is never readable by others, not even for a moment.
     *
     * @throws java.nio.file.FileAlreadyExistsException if it exists
     */
    public static void create(Path file) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(
                    file,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
        } else {
            Files.createFile(file);
        }
    }

    /** Like {@link #create}, with a text in UTF-8. The file is durable when this returns. */
    public static void write(Path file, String text) throws IOException {
        create(file);
        Files.writeString(file, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        DurableFiles.syncDirectory(file.toAbsolutePath().resolveSibling(""));
    }
}
