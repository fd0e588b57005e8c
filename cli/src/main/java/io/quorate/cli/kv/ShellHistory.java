package io.quorate.cli.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jline.reader.impl.history.DefaultHistory;

/** The history of typed lines, without those that may hold a secret. */
final class ShellHistory extends DefaultHistory {

    private static final Pattern SECRET =
            Pattern.compile("passw|secret|token|credential|private|api.?key", Pattern.CASE_INSENSITIVE);

    /** The history file, in the user's home directory. */
    static Path file() {
        return Path.of(System.getProperty("user.home"), ".quorate_history");
    }

    /**
     * Creates the history file if necessary; empty if it is not usable. Restricts its permissions to the owner, unless
     * it is a symbolic link.
     */
    static Optional<Path> usable(Path file) {
        try {
            if (!Files.exists(file)) {
                Files.createFile(file);
            }
            if (!Files.isRegularFile(file) || !Files.isReadable(file) || !Files.isWritable(file)) {
                return Optional.empty();
            }
            if (!Files.isSymbolicLink(file) && Files.getFileStore(file).supportsFileAttributeView("posix")) {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
            return Optional.of(file);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    @Override
    public void add(Instant time, String line) {
        if (mayKeep(line)) {
            super.add(time, line);
        }
    }

    /** Whether a line apparently contains no secret, and does not begin with a blank. */
    static boolean mayKeep(String line) {
        return !line.isBlank()
                && !Character.isWhitespace(line.charAt(0))
                && !SECRET.matcher(line).find();
    }
}
