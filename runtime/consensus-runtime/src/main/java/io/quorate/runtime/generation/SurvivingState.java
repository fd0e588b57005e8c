package io.quorate.runtime.generation;

import io.quorate.api.StateMachine;
import java.io.IOException;

/**
 * Internal: a snapshot or a store of a stopped node, with which a salvage can begin.
 *
 * @hidden
 */
public record SurvivingState(long position, Loader loader) {

    /** The state before the first command. */
    public static final SurvivingState EMPTY = new SurvivingState(0, state -> true);

    /**
     * Reads the state. Internal.
     *
     * @hidden
     */
    public interface Loader {
        /** Gives it to an empty state machine; returns false if it turns out to be unusable. */
        boolean loadInto(StateMachine state) throws IOException;
    }
}
