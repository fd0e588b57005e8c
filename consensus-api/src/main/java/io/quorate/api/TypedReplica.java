package io.quorate.api;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Replica} of a {@link TypedStateMachine} or a {@link TransactionalStateMachine}, with that state machine's
 * types. To a {@link TypedGroup} it adds the reads with a lambda, which only a replica can serve.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public abstract class TypedReplica<C, R> implements TypedGroup<C, R>, AutoCloseable {

    /** For the module {@code consensus-runtime}, which has the one subclass. */
    protected TypedReplica() {}

    /** As {@link Replica#read(Supplier)}. The query must not return a mutable part of the state. */
    public abstract <T extends @Nullable Object> CompletionStage<T> read(Supplier<T> query);

    /** As {@link Replica#readWithPosition(Supplier)}. */
    public abstract <T extends @Nullable Object> CompletionStage<Positioned<T>> readWithPosition(Supplier<T> query);

    /** As {@link Replica#readAt}. */
    public abstract <T extends @Nullable Object> CompletionStage<Positioned<T>> readAt(
            Position position, Supplier<T> query);

    /** The replica, for its status and its engine. */
    public abstract Replica replica();

    /** Closes the replica. */
    @Override
    public abstract void close();
}
