package io.quorate.api.support;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Holds the open parts of a replica, and closes them in the reverse order of their opening.
 * Internal.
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
        } catch (RuntimeException | Error e) {
            try {
                parts.close();
            } catch (RuntimeException closing) {
                e.addSuppressed(closing);
            }
            throw e;
        }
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
        RuntimeException failure = null;
        while (!open.isEmpty()) {
            failure = closed(open.pop(), failure);
        }
        if (failure != null) {
            throw failure;
        }
    }

    private static @Nullable RuntimeException closed(
            AutoCloseable part, @Nullable RuntimeException earlier) {
        try {
            part.close();
            return earlier;
        } catch (Exception e) {
            RuntimeException failure =
                    e instanceof RuntimeException known ? known : new IllegalStateException(e);
            if (earlier == null) {
                return failure;
            }
            earlier.addSuppressed(failure);
            return earlier;
        }
    }
}
