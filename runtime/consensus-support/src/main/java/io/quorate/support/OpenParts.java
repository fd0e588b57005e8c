package io.quorate.support;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the open parts of a replica, and closes them in the reverse order of their opening. Internal.
 *
 * @hidden
 */
public final class OpenParts implements AutoCloseable {

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /** Lets {@code opening} open parts, and closes them if it fails. */
    public static <T> T open(Function<OpenParts, T> opening) {
        OpenParts parts = new OpenParts();
        try {
            return opening.apply(parts);
        } catch (Throwable e) {
            closed(parts, e);
            throw e;
        }
    }

    /** Closes parts in the given order, as {@link #close} does. */
    public static void closeAll(AutoCloseable... parts) {
        closeAll(List.of(parts));
    }

    /** Closes parts in the given order, as {@link #close} does. */
    public static void closeAll(List<? extends AutoCloseable> parts) {
        Throwable failure = null;
        for (AutoCloseable part : parts) {
            failure = closed(part, failure);
        }
        rethrow(failure);
    }

    /** Takes ownership of a part that has just been opened. */
    public synchronized <T extends AutoCloseable> T add(T part) {
        open.push(part);
        return part;
    }

    public synchronized boolean areOpen() {
        return !open.isEmpty();
    }

    /** Closes all parts, even if some fail, and then throws the first failure. */
    @Override
    public synchronized void close() {
        Throwable failure = null;
        while (!open.isEmpty()) {
            failure = closed(open.pop(), failure);
        }
        rethrow(failure);
    }

    /** Closes a part, and returns the first failure so far. */
    private static @Nullable Throwable closed(AutoCloseable part, @Nullable Throwable earlier) {
        try {
            part.close();
        } catch (Throwable e) {
            if (earlier == null) {
                return e;
            }
            if (!earlier.equals(e)) {
                earlier.addSuppressed(e);
            }
        }
        return earlier;
    }

    private static void rethrow(@Nullable Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            throw failure instanceof RuntimeException known ? known : new IllegalStateException(failure);
        }
    }
}
