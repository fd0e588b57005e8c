package io.quorate.runtime.replica;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.NamedQuery;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.Replica;
import io.quorate.api.TypedAccess;
import io.quorate.api.TypedReplica;
import io.quorate.api.internal.FutureFailure;
import io.quorate.support.TypedFeed;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Encodes commands, and decodes their results as callbacks. */
final class TypedView<C, R> extends TypedReplica<C, R> {

    private static final Duration CAUSE_WAIT_MAX = Duration.ofSeconds(1);

    private final RunningReplica replica;
    private final AbstractTypedStateMachine<C, R> state;

    TypedView(RunningReplica replica, AbstractTypedStateMachine<C, R> state) {
        this.replica = replica;
        this.state = state;
    }

    @Override
    public CompletionStage<R> submit(C command) {
        return submitPlain(null, command);
    }

    @Override
    public CompletionStage<R> submit(String key, C command) {
        return submitPlain(Objects.requireNonNull(key, "key"), command);
    }

    @Override
    public CompletionStage<Positioned<R>> submitWithPosition(C command) {
        return submitPositioned(null, command);
    }

    @Override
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
            super(TypedView.this.replica, command);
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
    private void failWithCause(CompletableFuture<?> result, Bytes command, CommandFailedException failure) {
        Throwable known = TypedAccess.causeOf(state, command, failure);
        if (known != null) {
            FutureFailure.fail(result, failure.initCause(known));
            return;
        }
        CompletableFuture<@Nullable Throwable> found = replica.<@Nullable Throwable>read(
                        () -> TypedAccess.causeOf(state, command, failure))
                .toCompletableFuture();
        replica.callbacks().onTimeout(found, CAUSE_WAIT_MAX, () -> found.cancel(false));
        found.whenComplete((cause, unread) -> FutureFailure.fail(result, failure.initCause(cause)));
    }

    @Override
    public <T extends @Nullable Object> CompletionStage<T> read(Supplier<T> query) {
        return replica.read(query);
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<V> query(NamedQuery<A, V> query, A argument) {
        return replica.read(() -> state.answerQuery(query, argument));
    }

    @Override
    public <T extends @Nullable Object> CompletionStage<Positioned<T>> readWithPosition(Supplier<T> query) {
        return replica.readWithPosition(query);
    }

    @Override
    public <T extends @Nullable Object> CompletionStage<Positioned<T>> readAt(Position position, Supplier<T> query) {
        return replica.readAt(position, query);
    }

    @Override
    public Flow.Publisher<FeedEvent<C, R>> feed(FeedPlace after) {
        return new TypedFeed<>(replica.feed(after), TypedAccess.commandsOf(state), TypedAccess.resultsOf(state));
    }

    @Override
    public Replica replica() {
        return replica;
    }

    @Override
    public void close() {
        replica.close();
    }
}
