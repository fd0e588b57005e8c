package io.quorate.api;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Replica} of a {@link TypedStateMachine} or a {@link TransactionalStateMachine}, with that state machine's
 * types. A command whose {@code execute} throws completes with a {@link CommandFailedException}.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public abstract class TypedReplica<C, R> implements AutoCloseable {

    /** For the module {@code consensus-runtime}, which has the one subclass. */
    protected TypedReplica() {}

    /** As {@link Replica#submit(Bytes)}. If the codec fails, nothing is submitted. */
    public abstract CompletionStage<R> submit(C command);

    /** As {@link Replica#submit(String, Bytes)}. If the codec fails, nothing is submitted. */
    public abstract CompletionStage<R> submit(String key, C command);

    /** As {@link Replica#submitWithPosition(Bytes)}. If the codec fails, nothing is submitted. */
    public abstract CompletionStage<Positioned<R>> submitWithPosition(C command);

    /** As {@link Replica#submitWithPosition(String, Bytes)}. If the codec fails, nothing is submitted. */
    public abstract CompletionStage<Positioned<R>> submitWithPosition(String key, C command);

    /** As {@link Replica#read(Supplier)}. The query must not return a mutable part of the state. */
    public abstract <T extends @Nullable Object> CompletionStage<T> read(Supplier<T> query);

    /** Runs a query that the state machine has declared, as a linearizable {@link #read}. */
    public abstract <A extends @Nullable Object, V> CompletionStage<V> query(NamedQuery<A, V> query, A argument);

    /** As {@link Replica#readWithPosition(Supplier)}. */
    public abstract <T extends @Nullable Object> CompletionStage<Positioned<T>> readWithPosition(Supplier<T> query);

    /** As {@link Replica#readAt}. */
    public abstract <T extends @Nullable Object> CompletionStage<Positioned<T>> readAt(
            Position position, Supplier<T> query);

    /**
     * As {@link Replica#feed}. If a codec fails on an event, the feed ends there with {@link ConsensusError.Invalid}.
     */
    public abstract Flow.Publisher<FeedEvent<C, R>> feed(FeedPlace after);

    /** The replica, for its status and its engine. */
    public abstract Replica replica();

    /** Closes the replica. */
    @Override
    public abstract void close();
}
