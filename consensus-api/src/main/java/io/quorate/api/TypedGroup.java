package io.quorate.api;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.jspecify.annotations.Nullable;

/**
 * A group as its callers see it: commands, named queries and the feed, with the types of its state machine. Code that
 * takes this interface runs both beside a replica, on a {@link TypedReplica}, and in another process, on a remote
 * client's {@code RemoteGroup}.
 *
 * <p>Every method can be called by any thread, and none blocks. Functions that are chained to a stage may block.
 * Commands, arguments and results pass through their codecs, so a caller shares no object with the state; a null result
 * stays null. A stage fails with a {@link CommandFailedException} if the command or query has thrown, with an
 * {@link IllegalStateException} if it has run but its result cannot be encoded, and otherwise with a
 * {@link ConsensusException}. Its error is {@link ConsensusError.Invalid} if a command or an argument cannot be
 * encoded, a query is not declared, or the caller lacks the right to the call.
 *
 * <p>Cancelling a stage's future, or completing it as {@code orTimeout} does, ends the retries of a command, and drops
 * a query that has not begun.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
// NullAway does not follow the nullable type argument of the queries without an argument.
@SuppressWarnings("NullAway")
public interface TypedGroup<C, R> {

    /**
     * Applies {@code command} exactly once. It is retried through elections and changes of engine, until the timeout of
     * the replica or the client.
     *
     * <p>The commands that one thread submits are applied in that order. One that fails does not stop the later ones:
     * it takes effect before them, or never.
     *
     * @return completes with the state machine's result. After {@link ConsensusError.Timeout} or
     *     {@link ConsensusError.LeadershipLost}, the command takes effect once or never; after any other error, never
     */
    CompletionStage<R> submit(C command);

    /**
     * As {@link #submit(Object)}, for a caller who may repeat the call, also in another process. Within
     * {@link SubmitLimits#keyLifetime}, a call with the same key and command gets the first call's result. The same key
     * with another command fails with {@link ConsensusError.Invalid}. Each user of a client port has its own keys.
     *
     * @param key an idempotency key of 1 to {@link SubmitLimits#KEY_BYTES_MAX} bytes, such as a UUID
     */
    CompletionStage<R> submit(String key, C command);

    /** As {@link #submit(Object)}, with the command's type of result. What is no {@code C} fails as invalid. */
    // The codec refuses what is no C, and the command's declaration promises a T.
    @SuppressWarnings("unchecked")
    default <T> CompletionStage<T> call(Command<T> command) {
        return (CompletionStage<T>) submit((C) command);
    }

    /** As {@link #call(Command)}, with an {@linkplain #submit(String, Object) idempotency key}. */
    @SuppressWarnings("unchecked")
    default <T> CompletionStage<T> call(String key, Command<T> command) {
        return (CompletionStage<T>) submit(key, (C) command);
    }

    /** As {@link #submit(Object)}, and also returns the command's position, for {@link #queryAt}. */
    CompletionStage<Positioned<R>> submitWithPosition(C command);

    /** As {@link #submit(String, Object)}, with a position. A repeated call gets a later one. */
    CompletionStage<Positioned<R>> submitWithPosition(String key, C command);

    /**
     * Runs the query that the state machine has declared under this query's name, on a state that contains every write
     * acknowledged before this call.
     */
    <A extends @Nullable Object, V> CompletionStage<V> query(NamedQuery<A, V> query, A argument);

    /** As {@link #query(NamedQuery, Object)}, for a query without an argument. */
    default <V> CompletionStage<V> query(NamedQuery<@Nullable Void, V> query) {
        return query(query, null);
    }

    /**
     * As {@link #query(NamedQuery, Object)}, and also returns the position of exactly the state that the query saw. The
     * {@link #feed} after that position has all that the state lacks.
     */
    default <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryWithPosition(
            NamedQuery<A, V> query, A argument) {
        return queryWithPosition(ReadMode.LINEARIZABLE, query, argument);
    }

    /** As {@link #queryWithPosition(NamedQuery, Object)}, for a query without an argument. */
    default <V> CompletionStage<Positioned<V>> queryWithPosition(NamedQuery<@Nullable Void, V> query) {
        return queryWithPosition(ReadMode.LINEARIZABLE, query, null);
    }

    /**
     * As {@link #queryWithPosition(NamedQuery, Object)}, with the freshness of {@code mode}. Where a lease or a quorum
     * read is not available, as for a remote client, the query is {@link ReadMode#LINEARIZABLE}.
     */
    <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryWithPosition(
            ReadMode mode, NamedQuery<A, V> query, A argument);

    /** As {@link #queryWithPosition(ReadMode, NamedQuery, Object)}, for a query without an argument. */
    default <V> CompletionStage<Positioned<V>> queryWithPosition(ReadMode mode, NamedQuery<@Nullable Void, V> query) {
        return queryWithPosition(mode, query, null);
    }

    /**
     * Runs a query on a state that contains {@code position}. It needs no leader, and no message between the replicas.
     * A position of another group, or from before a restore, is refused as {@link ConsensusError.Invalid}.
     */
    <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryAt(
            Position position, NamedQuery<A, V> query, A argument);

    /** As {@link #queryAt(Position, NamedQuery, Object)}, for a query without an argument. */
    default <V> CompletionStage<Positioned<V>> queryAt(Position position, NamedQuery<@Nullable Void, V> query) {
        return queryAt(position, query, null);
    }

    /**
     * The commands and timers that take effect after a place, in order and each once, as {@link Replica#feed} has them.
     * The feed never completes, and never skips an event. It ends with a {@link PlaceGoneException} if the next event
     * is no longer held, and otherwise with a {@link ConsensusException}: with {@link ConsensusError.Invalid} if a
     * codec fails on an event.
     */
    Flow.Publisher<FeedEvent<C, R>> feed(FeedPlace after);

    /**
     * Gives each event of the {@link #feed} to a handler, until the result is closed. If the handler throws an
     * exception, or no replica can be reached, it pauses for up to 3 seconds, and goes on after the last event that was
     * handled. So it never skips one.
     *
     * @param after a stored place, {@link FeedPlace#NOW}, or the place after a state that you have read
     */
    default FeedFollower follow(FeedPlace after, FeedHandler<C, R> handler) {
        return new RetryingFollower<>(this::feed, after, handler).start();
    }
}
