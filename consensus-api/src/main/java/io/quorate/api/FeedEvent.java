package io.quorate.api;

/**
 * An item of a group's {@linkplain Replica#feed feed}. Commands and timers are the same at every replica, with the same
 * places.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public sealed interface FeedEvent<C, R> {
    /** The place after this event. A reader stores it, and resumes there. */
    FeedPlace place();

    /**
     * A command has taken effect.
     *
     * @param result null if a typed state machine has returned null, or a result that its codec could not encode
     */
    record Command<C, R>(FeedPlace place, C command, R result) implements FeedEvent<C, R> {}

    /** A {@linkplain GroupContext#setTimer timer} has fired, even if its code then threw. */
    record Timer<C, R>(FeedPlace place, String name) implements FeedEvent<C, R> {}

    /**
     * The group has moved on without an event, as in an election. A reader that stores this place too can still resume
     * after a replica has dropped the older ones. These differ between readers.
     */
    record Advance<C, R>(FeedPlace place) implements FeedEvent<C, R> {}
}
