package io.quorate.api;

import java.util.concurrent.CompletionStage;

/** A running {@link TypedGroup#follow}. Thread-safe. */
public interface FeedFollower extends AutoCloseable {
    /** The place after the last event that was handled; at first, the one that was given. */
    FeedPlace place();

    /**
     * Completes with the place at which the feed has begun. For {@link FeedPlace#NOW}, that takes a round trip, and the
     * handler gets every command that is submitted afterwards. It fails if the feed ends before that.
     */
    CompletionStage<FeedPlace> started();

    /**
     * Completes after {@link #close}, or fails with what no retry can mend: a {@link PlaceGoneException}, an
     * {@link Error} of the handler, or a {@link ConsensusException}, as when the replica or the client is closed.
     */
    CompletionStage<Void> ended();

    /** Stops following, and waits for a handler that runs. The handler itself may call it. */
    @Override
    void close();
}
