package io.quorate.cli.backup;

import io.quorate.backup.store.ObjectStores;
import io.quorate.cli.command.ProgressLine;
import io.quorate.runtime.backup.BackupFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/** A backup that a command reads: a file, or standard input for {@code -}. */
public final class BackupInput {
    private BackupInput() {}

    /** Whether an argument names such a backup, and no store with scheduled ones. */
    public static boolean isFile(String name) {
        return !ObjectStores.isUrl(name) && !Files.isDirectory(Path.of(name));
    }

    /** Whether {@link #open} needs a scratch folder. */
    public static boolean isPipe(String name) {
        Path path = Path.of(name);
        return BackupOutput.isPipe(path) || (Files.exists(path) && !Files.isRegularFile(path));
    }

    /**
     * Verifies a backup's checksum.
     *
     * @param scratch takes a copy of a pipe, since a backup is read more than once
     */
    public static BackupFile open(String name, Path scratch, PrintWriter err) throws IOException {
        if (!isPipe(name)) {
            return open(Path.of(name), err);
        }
        Path copy = scratch.resolve("input");
        try (InputStream in = name.equals("-") ? System.in : Files.newInputStream(Path.of(name))) {
            Files.copy(in, copy);
            return open(copy, err);
        } catch (IOException e) {
            throw new IOException(
                    String.valueOf(e.getMessage()).replace(copy.toString(), "the piped backup"), e);
        }
    }

    public static BackupFile open(Path file, PrintWriter err) throws IOException {
        ProgressLine checking = new ProgressLine(err, "bytes checked");
        long all = Files.size(file);
        BackupFile backup = BackupFile.open(file, done -> checking.update(done, all, ""));
        checking.end(all, all);
        return backup;
    }
}
