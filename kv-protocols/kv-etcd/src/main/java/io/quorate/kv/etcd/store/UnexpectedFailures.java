package io.quorate.kv.etcd.store;

import io.quorate.api.internal.FutureFailure;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports unexpected exceptions that would otherwise be lost inside a future. */
public final class UnexpectedFailures {

    private static final Logger LOG = LoggerFactory.getLogger(UnexpectedFailures.class);

    private UnexpectedFailures() {}

    /**
     * Wraps the final callback of a future. The wrapper reports whatever the callback throws, and also reports the
     * future's own failure if that is an {@link Error}.
     */
    public static <T> BiConsumer<T, @Nullable Throwable> reporting(BiConsumer<T, @Nullable Throwable> action) {
        return (value, failure) -> {
            Throwable cause = failure == null ? null : FutureFailure.of(failure);
            if (cause instanceof Error error) {
                report(error);
            }
            try {
                action.accept(value, failure);
            } catch (RuntimeException | Error e) {
                report(e);
            }
        };
    }

    /**
     * Logs an exception. An {@link Error} goes to the thread's uncaught-exception handler instead, which stops a node
     * that has run out of memory.
     */
    static void report(Throwable failure) {
        if (failure instanceof Error) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, failure);
        } else {
            LOG.error("a task of etcd's API failed unexpectedly", failure);
        }
    }
}
