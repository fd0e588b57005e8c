package io.quorate.api;

import io.quorate.runtime.replica.PendingCommand;
import io.quorate.api.internal.FutureFailure;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Replica} of a {@link TypedStateMachine} or a {@link TransactionalStateMachine}, with
 * that state machine's types. A command whose {@code execute} throws completes with a {@link
 * CommandFailedException}.
 *
 * @param <C> the type of commands
 * @param <R> the type of results
 */
public final class TypedReplica<C, R> implements AutoCloseable {

    private static final Duration CAUSE_WAIT_MAX = Duration.ofSeconds(1);

    private final Replica replica;
    private final AbstractTypedStateMachine<C, R> state;

    TypedReplica(Replica replica, AbstractTypedStateMachine<C, R> state) {
        this.replica = replica;
        this.state = state;
    }

    /** As {@link Replica#submit(Bytes)}. If the codec fails, nothing is submitted. */
    public CompletionStage<R> submit(C command) {
        return submitPlain(null, command);
    }

    /** As {@link Replica#submit(String, Bytes)}. If the codec fails, nothing is submitted. */
    public CompletionStage<R> submit(String key, C command) {
        return submitPlain(Objects.requireNonNull(key, "key"), command);
    }

    /** As {@link Replica#submitWithPosition(Bytes)}. If the codec fails, nothing is submitted. */
    public CompletionStage<Positioned<R>> submitWithPosition(C command) {
        return submitPositioned(null, command);
    }

    /**
     * As {@link Replica#submitWithPosition(String, Bytes)}. If the codec fails, nothing is
     * submitted.
     */
    public CompletionStage<Positioned<R>> submitWithPosition(String key, C command) {
        return submitPositioned(Objects.requireNonNull(key, "key"), command);
    }

    private CompletionStage<R> submitPlain(@Nullable String key, C command) {
        return submitEncoded(PendingCommand.Kind.PLAIN, key, command, state::decodeResult);
    }

    private CompletionStage<Positioned<R>> submitPositioned(@Nullable String key, C command) {
        return submitEncoded(
                PendingCommand.Kind.WITH_POSITION,
                key,
                command,
                result -> new Positioned<>(state.decodeResult(result.value()), result.position()));
    }

    /**
     * @param <E> the encoded result
     * @param <D> the decoded one
     */
    private <E, D> CompletionStage<D> submitEncoded(
            PendingCommand.Kind<E> kind, @Nullable String key, C command, Function<E, D> decode) {
        Bytes encoded;
        try {
            encoded = replica.code().get(() -> state.encodeCommand(command));
        } catch (RuntimeException e) {
            Throwable cause = FutureFailure.of(e);
            return CompletableFuture.failedStage(
                    new ConsensusException(new ConsensusError.Invalid(cause.toString()), cause));
        }
        return new Decoded<>(encoded, decode).submit(kind, key);
    }

    /** A command whose result is decoded as a callback. */
    private final class Decoded<E, D> extends PendingCommand<E, D> {
        private final Function<E, D> decode;

        Decoded(Bytes command, Function<E, D> decode) {
            super(TypedReplica.this.replica, command);
            this.decode = decode;
        }

        @Override
        void onValue(E value) {
            try {
                result.complete(replica.code().get(() -> decode.apply(value)));
            } catch (CommandFailedException e) {
                failWithCause(result, command, e);
            } catch (RuntimeException | Error e) {
                onFailure(e);
            }
        }

        @Override
        void onFailure(Throwable failure) {
            FutureFailure.fail(result, failure);
        }
    }

    /** The leader's result may arrive before this replica has executed the command itself. */
    private void failWithCause(
            CompletableFuture<?> result, Bytes command, CommandFailedException failure) {
        Throwable known = state.causeOf(command, failure);
        if (known != null) {
            FutureFailure.fail(result, failure.initCause(known));
            return;
        }
        CompletableFuture<@Nullable Throwable> found =
                replica.<@Nullable Throwable>read(() -> state.causeOf(command, failure))
                        .toCompletableFuture();
        replica.callbacks().onTimeout(found, CAUSE_WAIT_MAX, () -> found.cancel(false));
        found.whenComplete((cause, unread) -> FutureFailure.fail(result, failure.initCause(cause)));
    }

    /** As {@link Replica#read(Supplier)}. The query must not return a mutable part of the state. */
    public <T extends @Nullable Object> CompletionStage<T> read(Supplier<T> query) {
        return replica.read(query);
    }

    /** Runs a query that the state machine has declared, as a linearizable {@link #read}. */
    public <A extends @Nullable Object, V> CompletionStage<V> query(
            NamedQuery<A, V> query, A argument) {
        return replica.read(() -> state.answerQuery(query, argument));
    }

    /** As {@link Replica#readWithPosition(Supplier)}. */
    public <T extends @Nullable Object> CompletionStage<Positioned<T>> readWithPosition(
            Supplier<T> query) {
        return replica.readWithPosition(query);
    }

    /** As {@link Replica#readAt}. */
    public <T extends @Nullable Object> CompletionStage<Positioned<T>> readAt(
            Position position, Supplier<T> query) {
        return replica.readAt(position, query);
    }

    /**
     * As {@link Replica#feed}. If a codec fails on an event, the feed ends there with {@link
     * ConsensusError.Invalid}.
     */
    public Flow.Publisher<FeedEvent<C, R>> feed(FeedPlace after) {
        return state.decodeFeed(replica.feed(after));
    }

    /** The replica, for its status and its engine. */
    public Replica replica() {
        return replica;
    }

    /** Closes the replica. */
    @Override
    public void close() {
        replica.close();
    }
}
