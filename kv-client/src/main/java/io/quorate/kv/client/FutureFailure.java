package io.quorate.kv.client;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Unwraps the failure of a future from the exceptions that futures wrap it in. */
final class FutureFailure {

    private FutureFailure() {}

    static Throwable of(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    /** Unwraps a failure for rethrowing. An {@link Error} is thrown here. */
    static RuntimeException unchecked(Throwable failure) {
        Throwable cause = of(failure);
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof RuntimeException exception
                ? exception
                : new CompletionException(cause);
    }
}
