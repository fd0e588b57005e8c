package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.StateMachine;
import io.quorate.testkit.sim.SimRandom;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The application under test.
 *
 * @param machines creates an empty state machine
 * @param view returns the part of a state machine that replicas must agree on
 * @param commands draws a command
 */
record Subject<S extends StateMachine>(
        Supplier<S> machines, Function<? super S, ?> view, Function<Random, Bytes> commands) {

    StateFields stateOf(S machine) {
        return StateFields.of(view.apply(machine));
    }

    /** Draws a command, and prefixes it with the number of its request. */
    Bytes command(int request, SimRandom random) {
        byte[] number = ByteBuffer.allocate(Integer.BYTES).putInt(request).array();
        return Bytes.wrap(number).concat(commands.apply(new Random(random.nextLong())));
    }
}
