package io.quorate.api.support;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A resource whose lack makes a file operation fail. Unlike after a failure of the disk, the
 * operation can succeed later, so the caller may wait.
 */
public enum Shortage {
    /** The file system has no free blocks or inodes. */
    SPACE("no space left"),
    /** The user's or the project's quota is used up. The file system may still report space. */
    QUOTA("quota exceeded"),
    /** The process or the system has reached its limit of open files. */
    FILES("too many open files|no file descriptors available");

    private final Pattern reason;

    Shortage(String reason) {
        this.reason = Pattern.compile(reason, Pattern.CASE_INSENSITIVE);
    }

    /**
     * The shortage that caused a failure, if any. The JDK reports the operating system's error only
     * as text, so this searches the messages of the failure and its causes.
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

    /** Whether this shortage caused a failure. */
    public boolean caused(Throwable failure) {
        return of(failure).equals(Optional.of(this));
    }

    /** Whether a full disk or an exhausted quota caused a failure. */
    public static boolean isDiskFull(Throwable failure) {
        return SPACE.caused(failure) || QUOTA.caused(failure);
    }
}
