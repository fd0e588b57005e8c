package io.quorate.cli.backup;

import io.quorate.cli.local.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A temporary folder that only its owner can read, since it holds decrypted data. */
public final class ScratchFolder implements AutoCloseable {
    private final Path path;

    /** Also removes the folder if the user interrupts the command. */
    private final Thread onExit = new Thread(this::remove, "shutdown");

    /** @param parent null for the system's folder for temporary files */
    public ScratchFolder(@Nullable Path parent) throws IOException {
        String prefix = "quorate-restore-";
        this.path = parent == null ? Files.createTempDirectory(prefix) : Files.createTempDirectory(parent, prefix);
        Runtime.getRuntime().addShutdownHook(onExit);
    }

    public Path path() {
        return path;
    }

    private void remove() {
        Folders.remove(path);
    }

    @Override
    public void close() {
        Runtime.getRuntime().removeShutdownHook(onExit);
        remove();
    }
}
