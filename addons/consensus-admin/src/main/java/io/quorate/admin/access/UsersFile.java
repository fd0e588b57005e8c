package io.quorate.admin.access;

import io.quorate.support.Reloadable;
import io.quorate.support.SavedText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of users that can be changed while the node runs. If the file becomes unreadable or has a mistake, the node
 * keeps the users that it had, and logs the problem.
 */
public final class UsersFile implements Supplier<Users> {

    private static final Logger LOG = LoggerFactory.getLogger(UsersFile.class);

    private static final int BYTES_MAX = 1 << 20;

    private final Path file;

    private final Reloadable<Users> users;

    private UsersFile(Path file) {
        this.file = file;
        this.users = new Reloadable<>(List.of(file), () -> read(file), previous -> read(file));
    }

    /**
     * Reads a file. Call {@link #reload} to follow its changes.
     *
     * @throws IllegalArgumentException if it cannot be used; the message names it
     */
    public static UsersFile open(Path file) {
        return new UsersFile(file);
    }

    private static Users read(Path file) {
        try {
            return parse(content(file));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("the file of users " + file + " cannot be used: " + reason(e), e);
        }
    }

    /**
     * Checks that a file can be used.
     *
     * @throws IllegalArgumentException if it cannot be used; the message names it
     */
    public static void check(Path file) {
        open(file);
    }

    private static String reason(Exception failure) {
        return failure instanceof IOException ? failure.toString() : String.valueOf(failure.getMessage());
    }

    private static byte[] content(Path file) throws IOException {
        if (Files.size(file) > BYTES_MAX) {
            throw new IllegalArgumentException("it has more than " + BYTES_MAX + " bytes");
        }
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Set<PosixFilePermission> allowed = Files.getPosixFilePermissions(file);
            if (allowed.contains(PosixFilePermission.OTHERS_WRITE)) {
                throw new IllegalArgumentException("every user of this machine may write it");
            }
        }
        return Files.readAllBytes(file);
    }

    private static Users parse(byte[] content) {
        String text = text(content);
        if (text.isBlank()) {
            // A blank file was probably truncated by a command that then failed to write it.
            throw new IllegalArgumentException("it is empty; to admit nobody, write a comment in it");
        }
        Users read = UsersText.read(text);
        UsersText.warnings(text).forEach(warning -> LOG.warn("in the file of users, {}", warning));
        return read;
    }

    private static String text(byte[] content) {
        try {
            return SavedText.decode(content);
        } catch (CharacterCodingException e) {
            // Comments may be in any encoding. The parser rejects invalid bytes elsewhere.
            return new String(content, StandardCharsets.UTF_8);
        }
    }

    /** The users from the last successful load of the file. */
    @Override
    public Users get() {
        return users.get();
    }

    /** Reloads the users if the file has changed. */
    public void reload() {
        Reloadable.Outcome outcome = users.reload();
        if (outcome == Reloadable.Outcome.LOADED) {
            LOG.info("the file of users {} has changed, and its users are known now", file);
        } else if (outcome == Reloadable.Outcome.REFUSED) {
            LOG.error("the users known before stay, since {}", problem().orElse(""));
        }
    }

    /** Why the file could not be reloaded; empty if its users are the ones in use. */
    public Optional<String> problem() {
        return users.problem();
    }
}
