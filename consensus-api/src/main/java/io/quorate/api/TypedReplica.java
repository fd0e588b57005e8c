package io.quorate.api;

import io.quorate.api.support.FutureFailure;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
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
        return submitEncoded(null, command);
    }

    /** As {@link Replica#submit(String, Bytes)}. If the codec fails, nothing is submitted. */
    public CompletionStage<R> submit(String key, C command) {
        return submitEncoded(Objects.requireNonNull(key, "key"), command);
    }

    private CompletionStage<R> submitEncoded(@Nullable String key, C command) {
        Bytes encoded;
        try {
            encoded = replica.code().get(() -> state.encodeCommand(command));
        } catch (RuntimeException e) {
            Throwable cause = FutureFailure.of(e);
            return CompletableFuture.failedStage(
                    new ConsensusException(new ConsensusError.Invalid(cause.toString()), cause));
        }
        CompletableFuture<Bytes> submitted =
                replica.submitChecked(key, encoded).toCompletableFuture();
        Callbacks.Target target = replica.callbacks().forCall();
        CompletableFuture<R> result = target.newResult();
        BiConsumer<Bytes, @Nullable Throwable> onDone =
                (bytes, failure) -> {
                    if (failure == null) {
                        complete(result, encoded, bytes);
                    } else {
                        FutureFailure.fail(result, failure);
                    }
                };
        if (submitted.isDone()) {
            submitted.whenComplete(onDone);
        } else {
            target.deliver(submitted, result, onDone);
        }
        return result;
    }

    private void complete(CompletableFuture<R> result, Bytes command, Bytes encoded) {
        try {
            result.complete(replica.code().get(() -> state.decodeResult(encoded)));
        } catch (CommandFailedException e) {
            failWithCause(result, command, e);
        } catch (RuntimeException | Error e) {
            FutureFailure.fail(result, e);
        }
    }

    /** The leader's result may arrive before this replica has executed the command itself. */
    private void failWithCause(
            CompletableFuture<R> result, Bytes command, CommandFailedException failure) {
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
