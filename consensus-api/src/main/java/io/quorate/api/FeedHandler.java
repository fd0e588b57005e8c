package io.quorate.api;

/**
 * What {@link TypedGroup#follow} does with each event. It runs on a callback thread, for one event at a time, and may
 * block.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
@FunctionalInterface
public interface FeedHandler<C, R> {
    /** Handles an event. After an exception, which is logged, it gets the same event again. */
    void onEvent(FeedEvent<C, R> event) throws Exception;
}
