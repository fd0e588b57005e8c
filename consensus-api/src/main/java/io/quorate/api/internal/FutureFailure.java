package io.quorate.api.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * Finds what a future has failed with. Internal.
 *
 * @hidden
 */
public final class FutureFailure {

    private FutureFailure() {}

    /** The failure without the exceptions that futures wrap around it. */
    public static Throwable of(Throwable failure) {
        Throwable cause = failure.getCause();
        boolean isWrapper = failure instanceof CompletionException || failure instanceof ExecutionException;
        return isWrapper && cause != null ? of(cause) : failure;
    }

    /** Fails a future, and wraps the failure as a dependent stage does. */
    public static void fail(CompletableFuture<?> future, Throwable failure) {
        future.completeExceptionally(
                failure instanceof CompletionException ? failure : new CompletionException(failure));
    }

    /** Unwraps a failure for rethrowing. An {@link Error} is thrown here. */
    public static RuntimeException unchecked(Throwable failure) {
        Throwable cause = of(failure);
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof RuntimeException exception ? exception : new CompletionException(cause);
    }
}
