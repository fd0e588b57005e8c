package io.quorate.testkit.submit;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.NamedQuery;
import io.quorate.testkit.submit.StateMachineCheck.Opener;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The upgrade under test.
 *
 * @param queries those that both classes must answer alike
 */
record Upgrade<O extends AbstractTypedStateMachine<?, ?>, N extends AbstractTypedStateMachine<?, ?>>(
        Release<O> older, Release<N> newer, boolean isOnDisk, List<Query> queries) {

    /**
     * One of the two classes.
     *
     * @param opener ignores its folder if the state is in memory
     * @param view returns the part of a state machine that is its state
     * @param commands draws a command of this class
     */
    record Release<S extends AbstractTypedStateMachine<?, ?>>(
            Opener<S> opener, Function<? super S, ?> view, Function<Random, ?> commands) {}

    /** @param arguments draws an encoded argument */
    record Query(NamedQuery<?, ?> query, Function<Random, Argument> arguments) {}

    record Argument(@Nullable Object value, Bytes bytes) {}

    static <O extends AbstractTypedStateMachine<?, ?>, N extends AbstractTypedStateMachine<?, ?>> Upgrade<O, N> of(
            Opener<O> older,
            Opener<N> newer,
            boolean isOnDisk,
            Function<Random, ?> oldCommands,
            Function<Random, ?> newCommands) {
        return new Upgrade<>(
                new Release<>(older, machine -> machine, oldCommands),
                new Release<>(newer, machine -> machine, newCommands),
                isOnDisk,
                List.of());
    }

    Upgrade<O, N> withViews(Function<? super O, ?> oldView, Function<? super N, ?> newView) {
        return new Upgrade<>(
                new Release<>(older.opener, oldView, older.commands),
                new Release<>(newer.opener, newView, newer.commands),
                isOnDisk,
                queries);
    }

    Upgrade<O, N> withQuery(Query query) {
        return new Upgrade<>(
                older,
                newer,
                isOnDisk,
                Stream.concat(queries.stream(), Stream.of(query)).toList());
    }
}
