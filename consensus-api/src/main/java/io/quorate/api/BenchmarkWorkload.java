package io.quorate.api;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

/**
 * An application's state machine and its commands, on which {@code quorate bench --workload} compares engines and
 * settings. An implementation needs a constructor without parameters, and need not be public.
 *
 * <p>Each cluster gets its commands from a new instance, with a generator that has the same seed. Its replicas may run
 * in other processes, so they must share nothing with that instance.
 *
 * @param <C> the commands of a {@link TypedStateMachine}; for any other state machine, {@link Bytes}
 */
public interface BenchmarkWorkload<C> {

    /**
     * Creates the state machine of one replica, as the application does at its first start. The benchmark closes it.
     *
     * @param folder an empty folder for a state on disk, which is deleted afterwards
     */
    StateMachine newStateMachine(Path folder) throws IOException;

    /**
     * Draws the next command. It must be quick, and must not block. Calls never overlap, but commands that are in
     * flight together may be applied in any order.
     */
    C nextCommand(Random random);
}
