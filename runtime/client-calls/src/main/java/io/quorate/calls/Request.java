package io.quorate.calls;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link RetryingCall} sends, and how its protocol tells of failures.
 *
 * @param <N> a node with its connections
 * @param <A> the reply
 */
public interface Request<N extends Node, A> {

    /**
     * Makes one attempt.
     *
     * @param forwarded whether the node is asked to forward the call to the leader
     */
    CompletableFuture<A> send(N node, boolean forwarded, long timeoutNanos);

    /** The timeout of an attempt that may be repeated at another node. */
    long attemptTimeoutNanos();

    Retries retries();

    /** Classifies what an attempt has failed with. */
    Failure failureOf(Throwable thrown);

    /** Rewrites a failure for the user, after the node's health is recorded. */
    default Failure explain(String endpoint, Failure failure) {
        return failure;
    }

    /**
     * The exception for the user.
     *
     * @param failure the most informative one; null if the client was closed
     * @param unknownOutcome the message of an attempt that may have taken effect; null if none may
     */
    RuntimeException exception(@Nullable Failure failure, @Nullable String unknownOutcome);

    /** Whether a node that does not lead can be asked to forward it. */
    default boolean canBeForwarded() {
        return false;
    }

    /** Whether an attempt is cancelled when the caller gives up, so that it may never be sent. */
    default boolean isWithdrawable() {
        return false;
    }
}
