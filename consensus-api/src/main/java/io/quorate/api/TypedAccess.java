package io.quorate.api;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the runtime calls of the typed state machines. As public methods of those, these names could clash with an
 * application's own. Each method is documented where it leads. Internal.
 *
 * @hidden
 */
public final class TypedAccess {

    private TypedAccess() {}

    public static @Nullable ConsensusError problemOf(AbstractTypedStateMachine<?, ?> state, Bytes command) {
        return state.problemOf(command);
    }

    public static @Nullable Throwable causeOf(
            AbstractTypedStateMachine<?, ?> state, Bytes command, CommandFailedException failure) {
        return state.causeOf(command, failure);
    }

    public static <C> Codec<C> commandsOf(AbstractTypedStateMachine<C, ?> state) {
        return state.commands;
    }

    public static <R> Codec<R> resultsOf(AbstractTypedStateMachine<?, R> state) {
        return state.results;
    }

    public static <T> CompletionStage<T> runQuery(TypedStateMachine<?, ?> state, Supplier<T> query, Executor executor) {
        return state.runQuery(query, executor);
    }

    public static <T extends @Nullable Object> T runLocked(TypedStateMachine<?, ?> state, Supplier<T> query) {
        return state.runLocked(query);
    }

    public static <V> Optional<V> queryOneState(TransactionalStateMachine<?, ?, ?> state, LongFunction<V> query) {
        return state.queryOneState(query);
    }

    public static void save(StateSnapshot snapshot, OutputStream out) throws IOException {
        SaveStream.save(snapshot::writeTo, out);
    }

    public static RuntimeException unchecked(Throwable thrown) {
        return ThrownExceptions.unchecked(thrown);
    }
}
