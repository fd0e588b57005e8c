package io.quorate.runtime.backup;

import io.quorate.api.internal.DurableFiles;
import io.quorate.api.internal.PrivateFiles;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Internal: a new file that is written under a temporary name, and renamed when it is complete and durable, so that a
 * partial file is never mistaken for a complete one. Only its owner may read it.
 */
public final class StagedFile implements BackupWriter.Target, AutoCloseable {
    private final Path file;
    private final Path temporary;
    private final FileOutputStream out;

    /** @throws FileAlreadyExistsException if the file exists */
    public StagedFile(Path path) throws IOException {
        this.file = path.toAbsolutePath();
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(path.toString());
        }
        if (!Files.isDirectory(file.resolveSibling(""))) {
            throw new NoSuchFileException(file.resolveSibling("").toString());
        }
        // Unique, so that concurrent or interrupted commands do not collide with this one.
        this.temporary = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".part");
        PrivateFiles.createFile(temporary);
        this.out = new FileOutputStream(temporary.toFile());
    }

    /** For a command, whose user may interrupt it: the JVM's exit deletes the temporary file. */
    public static StagedFile ofCommand(Path path) throws IOException {
        StagedFile staged = new StagedFile(path);
        staged.temporary.toFile().deleteOnExit();
        return staged;
    }

    /** The folder of the file. */
    public Path folder() {
        return file.resolveSibling("");
    }

    @Override
    public OutputStream out() {
        return out;
    }

    /** Syncs the content, and gives the file its final name. */
    @Override
    public void publish() throws IOException {
        out.getFD().sync();
        out.close();
        // Not DurableFiles.move, which would replace a file that was created in the meantime.
        Files.move(temporary, file);
        DurableFiles.syncDirectory(file.resolveSibling(""));
    }

    /** Deletes the temporary file, unless it was published. */
    @Override
    public void close() throws IOException {
        out.close();
        Files.deleteIfExists(temporary);
    }
}
