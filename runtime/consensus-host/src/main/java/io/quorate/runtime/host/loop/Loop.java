package io.quorate.runtime.host.loop;

import io.quorate.runtime.Input;

/**
 * What the parts of a replica may call on its {@code CoreLoop}.
 *
 * @param <M> the core's messages
 */
public interface Loop<M> extends Supervisor {

    /** Passes an input to the core, and adds its effects to the current batch. Loop lane only. */
    void step(Input<M> input);

    /** The longest round trip to a voter; see {@code RoundTrip}. Loop lane only. */
    long roundTripNanos();
}
