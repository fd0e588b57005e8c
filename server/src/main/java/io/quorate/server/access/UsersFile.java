package io.quorate.server.access;

import io.quorate.api.SavedText;
import io.quorate.server.thread.Scheduler;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of users that a node checks once a second, so that it can be changed while the node runs.
 * If the file becomes unreadable or has a mistake, the node keeps the users that it had, and logs
 * the problem.
 */
public final class UsersFile implements Supplier<Users> {

    private static final Logger LOG = LoggerFactory.getLogger(UsersFile.class);

    private static final long PERIOD_MILLIS = 1_000;
    private static final int BYTES_MAX = 1 << 20;

    private final Path file;

    private volatile Users users;
    private byte[] loaded;
    private String loggedProblem = "";

    private UsersFile(Path file, byte[] content) {
        this.file = file;
        this.loaded = content;
        this.users = parse(content);
    }

    /**
     * Reads a file. Call {@link #watch} to follow its changes.
     *
     * @throws IllegalArgumentException if it cannot be used; the message names it
     */
    public static UsersFile open(Path file) {
        try {
            return new UsersFile(file, content(file));
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the file of users " + file + " cannot be used: " + reason(e), e);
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
        return failure instanceof IOException
                ? failure.toString()
                : String.valueOf(failure.getMessage());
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
            // Probably truncated by a command that failed to write it.
            throw new IllegalArgumentException(
                    "it is empty; to admit nobody, write a comment in it");
        }
        return UsersText.read(text);
    }

    private static String text(byte[] content) {
        try {
            return SavedText.decode(content);
        } catch (CharacterCodingException e) {
            // Comments may be in any encoding. The parser rejects invalid bytes elsewhere.
            return new String(content, StandardCharsets.UTF_8);
        }
    }

    /** The present users. */
    @Override
    public Users get() {
        return users;
    }

    /** Reloads the users if the file has changed. */
    synchronized void reload() {
        try {
            byte[] content = content(file);
            if (!Arrays.equals(content, loaded)) {
                users = parse(content);
                loaded = content;
                LOG.info("the file of users {} has changed, and its users are known now", file);
            }
            loggedProblem = "";
        } catch (IOException | RuntimeException e) {
            String problem = reason(e);
            if (!problem.equals(loggedProblem)) {
                loggedProblem = problem;
                LOG.error(
                        "the file of users {} cannot be used, and the users known"
                                + " before stay: {}",
                        file,
                        problem);
            }
        }
    }

    /** Checks the file for changes once a second. */
    public void watch(Scheduler scheduler) {
        scheduler.everyBlocking(PERIOD_MILLIS, this::reload);
    }
}
