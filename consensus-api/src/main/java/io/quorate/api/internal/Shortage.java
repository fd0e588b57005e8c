package io.quorate.api.internal;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A resource whose lack makes a file operation fail. Unlike after a failure of the disk, the operation can succeed
 * later, so the caller may wait.
 */
public enum Shortage {
    /** The file system has no free blocks or inodes. */
    SPACE("no space left"),
    /** The user's or the project's quota is used up. The file system may still report space. */
    QUOTA("quota exceeded"),
    /** The process or the system has reached its limit of open files. */
    FILES("too many open files|no file descriptors available");

    private static final Set<String> SYSTEM_TEXTS =
            Set.of("No space left on device", "Disk quota exceeded", "Too many open files");

    private final Pattern reason;

    Shortage(String reason) {
        this.reason = Pattern.compile(reason, Pattern.CASE_INSENSITIVE);
    }

    /**
     * The shortage that caused a failure, if any. The JDK reports the operating system's error only as text, so this
     * searches the messages of the failure and its causes.
     */
    public static Optional<Shortage> of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            for (Shortage shortage : values()) {
                if (shortage.reason.matcher(String.valueOf(cause.getMessage())).find()) {
                    return Optional.of(shortage);
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Whether a failure is the operating system's own report of a shortage. Unlike {@link #of}, it takes no message
     * that merely contains those words, as one that quotes a caller's text may.
     */
    public static boolean isCertain(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException known && SYSTEM_TEXTS.contains(reasonOf(known))) {
                return true;
            }
        }
        return false;
    }

    private static String reasonOf(IOException failure) {
        String message = String.valueOf(failure.getMessage());
        if (failure instanceof FileNotFoundException && message.endsWith(")")) {
            // The streams of java.io say "path (reason)".
            return message.substring(message.lastIndexOf('(') + 1, message.length() - 1);
        }
        return failure instanceof FileSystemException named ? String.valueOf(named.getReason()) : message;
    }

    /** Whether this shortage caused a failure. */
    public boolean caused(Throwable failure) {
        return of(failure).equals(Optional.of(this));
    }

    /** Whether a full disk or an exhausted quota caused a failure. */
    public static boolean isDiskFull(Throwable failure) {
        return SPACE.caused(failure) || QUOTA.caused(failure);
    }
}
