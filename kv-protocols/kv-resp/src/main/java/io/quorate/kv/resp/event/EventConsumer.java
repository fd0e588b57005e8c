package io.quorate.kv.resp.event;

import io.quorate.kv.resp.program.data.Event;

/** Handles the program's events on one event loop, in the order of the log. */
public interface EventConsumer {

    /**
     * Whether the consumer currently needs events. The thread that applies the log calls this, and drops events while
     * it is false.
     */
    boolean isListening();

    /** Whether the consumer currently needs an {@link Event.Changed} for every changed key. */
    default boolean wantsChanges() {
        return false;
    }

    void onEvent(long version, Event event);

    /** Reports that events up to this version may have been lost. No later event has been delivered yet. */
    void onGap(long version);

    /** Called after each batch of events, so that the consumer can send its buffered output. */
    default void flush() {}
}
