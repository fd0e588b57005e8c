package io.quorate.runtime.replica;

import io.quorate.api.AbstractTypedStateMachine;
import io.quorate.api.Bytes;
import io.quorate.api.CommandFailedException;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.EncodedResult;
import io.quorate.api.FeedEvent;
import io.quorate.api.FeedPlace;
import io.quorate.api.NamedQuery;
import io.quorate.api.Position;
import io.quorate.api.Positioned;
import io.quorate.api.ReadMode;
import io.quorate.api.Replica;
import io.quorate.api.TypedAccess;
import io.quorate.api.TypedReplica;
import io.quorate.api.internal.FutureFailure;
import io.quorate.support.TypedFeed;
import io.quorate.support.observe.ObservedKind;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Encodes commands and named queries, and decodes their results as callbacks. */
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
            encoded = replica.code().get(() -> Objects.requireNonNull(state.encodeCommand(command)));
        } catch (RuntimeException e) {
            return refusal(ObservedKind.SUBMIT, e);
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
                failWithCause(this, e);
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
    private void failWithCause(PendingCommand<?, ?> call, CommandFailedException failure) {
        CompletableFuture<?> result = call.result;
        Bytes command = call.command;
        Throwable known = TypedAccess.causeOf(state, command, failure);
        if (known != null) {
            FutureFailure.fail(result, failure.initCause(known));
            return;
        }
        CompletableFuture<@Nullable Throwable> found = replica.<@Nullable Throwable>readUnobserved(
                        ReadMode.LINEARIZABLE, () -> TypedAccess.causeOf(state, command, failure))
                .toCompletableFuture();
        replica.callbacks().onTimeout(found, CAUSE_WAIT_MAX, () -> found.cancel(false));
        found.whenComplete(
                (cause, unread) -> call.asCaller(() -> FutureFailure.fail(result, failure.initCause(cause))));
    }

    @Override
    public <T extends @Nullable Object> CompletionStage<T> read(Supplier<T> query) {
        return replica.read(query);
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<V> query(NamedQuery<A, V> query, A argument) {
        return ask(query, argument, replica::read, answer -> answer.decodeAnswer(query.results()));
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryWithPosition(
            ReadMode mode, NamedQuery<A, V> query, A argument) {
        boolean isAvailable =
                mode.needs().map(replica.engine().capabilities()::contains).orElse(true);
        ReadMode served = isAvailable ? mode : ReadMode.LINEARIZABLE;
        return askWithPosition(query, argument, bound -> replica.readWithPosition(served, bound));
    }

    @Override
    public <A extends @Nullable Object, V> CompletionStage<Positioned<V>> queryAt(
            Position position, NamedQuery<A, V> query, A argument) {
        Objects.requireNonNull(position, "position");
        return askWithPosition(query, argument, bound -> replica.readAt(position, bound));
    }

    private <A extends @Nullable Object, V> CompletionStage<Positioned<V>> askWithPosition(
            NamedQuery<A, V> query,
            A argument,
            Function<Supplier<EncodedResult>, CompletionStage<Positioned<EncodedResult>>> read) {
        return ask(
                query,
                argument,
                read,
                answer -> new Positioned<>(answer.value().decodeAnswer(query.results()), answer.position()));
    }

    /**
     * Runs a query by its name and through its codecs, as for a remote caller, so that both get the same answers and
     * errors. The answer is decoded once the query has left the state.
     */
    private <A extends @Nullable Object, E, D> CompletionStage<D> ask(
            NamedQuery<A, ?> query,
            A argument,
            Function<Supplier<EncodedResult>, CompletionStage<E>> read,
            Function<E, D> decode) {
        String name = query.name();
        Supplier<EncodedResult> bound;
        try {
            bound = replica.code()
                    .get(() -> state.bindQuery(name, query.arguments().encode(argument)));
        } catch (RuntimeException e) {
            return refusal(ObservedKind.READ, e);
        }
        CompletableFuture<E> encoded = read.apply(bound).toCompletableFuture();
        CompletableFuture<D> decoded = encoded.handle((answer, failure) -> {
            if (failure != null) {
                throw failureOfQuery(failure);
            }
            return replica.code().get(() -> decode.apply(answer));
        });
        // A caller who gives up withdraws the query.
        decoded.whenComplete((value, failure) -> encoded.cancel(false));
        return decoded;
    }

    /** A mismatch is the caller's fault, a foreign position, unless it is why this replica has stopped. */
    private RuntimeException failureOfQuery(Throwable failure) {
        return FutureFailure.of(failure) instanceof ConsensusException refused
                        && refused.error() instanceof ConsensusError.Mismatch mismatch
                        && replica.failure().isEmpty()
                ? new ConsensusError.Invalid(mismatch.message()).asException()
                : FutureFailure.unchecked(failure);
    }

    /** Fails a call whose command or argument was not accepted. */
    private <D> CompletionStage<D> refusal(ObservedKind kind, RuntimeException thrown) {
        Throwable cause = FutureFailure.of(thrown);
        ConsensusException invalid =
                cause instanceof ConsensusException known && known.error() instanceof ConsensusError.Invalid
                        ? known
                        : new ConsensusException(new ConsensusError.Invalid(cause.toString()), cause);
        replica.observers().refuse(kind, invalid);
        return CompletableFuture.failedStage(invalid);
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
