package io.quorate.api.support;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/** Finds what a future has failed with. Internal. */
public final class FutureFailure {

    private FutureFailure() {}

    /** The failure without the exceptions that futures wrap around it. */
    public static Throwable of(Throwable failure) {
        Throwable cause = failure.getCause();
        boolean isWrapper =
                failure instanceof CompletionException || failure instanceof ExecutionException;
        return isWrapper && cause != null ? of(cause) : failure;
    }
}
