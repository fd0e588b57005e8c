package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.StateMachine;
import io.quorate.testkit.skew.Skew;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The application under test.
 *
 * @param machines creates an empty state machine
 * @param view returns the part of a state machine that replicas must agree on
 * @param commands draws a command
 * @param isSkewed whether each state machine gets a {@link Skew} of its own
 */
record Subject<S extends StateMachine>(
        Supplier<S> machines, Function<? super S, ?> view, Function<Random, Command> commands, boolean isSkewed) {

    /** @param value the command as the application has drawn it */
    record Command(Object value, Bytes bytes) {}

    Subject<S> withView(Function<? super S, ?> other) {
        return new Subject<>(machines, other, commands, isSkewed);
    }

    Subject<S> withoutSkew() {
        return new Subject<>(machines, view, commands, false);
    }

    Skew skew(int number) {
        return isSkewed ? Skew.of(number) : Skew.NONE;
    }

    StateFields stateOf(S machine) {
        return StateFields.of(view.apply(machine));
    }
}
