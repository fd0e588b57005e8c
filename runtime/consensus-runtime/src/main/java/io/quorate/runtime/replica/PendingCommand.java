package io.quorate.runtime.replica;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Positioned;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.session.ReplicaSessions;
import io.quorate.support.Recipient;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.ObservedCall;
import io.quorate.support.observe.ObservedKind;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A command that the application has submitted, up to its result. That completes as a callback, unless it is known
 * before the call returns, as a refusal is.
 *
 * @param <E> the result as the sessions report it
 * @param <R> the result as the application gets it
 */
abstract class PendingCommand<E, R> implements Recipient<E> {

    /** One of the ways in which sessions take a command. */
    interface Kind<E> {
        Kind<Bytes> PLAIN = ReplicaSessions::submit;
        Kind<Positioned<Bytes>> WITH_POSITION = ReplicaSessions::submitWithPosition;

        void submit(
                ReplicaSessions sessions,
                @Nullable String key,
                Bytes command,
                Recipient<E> recipient,
                @Nullable ObservedCall observed);
    }

    /** A command whose caller gets the outcome as it is. */
    static final class Untyped<E> extends PendingCommand<E, E> {
        Untyped(RunningReplica replica, Bytes command) {
            super(replica, command);
        }

        @Override
        void onValue(E value) {
            result.complete(value);
        }

        @Override
        void onFailure(Throwable failure) {
            result.completeExceptionally(failure);
        }
    }

    final RunningReplica replica;
    final Bytes command;
    final CompletableFuture<R> result;
    private final Callbacks.Target target;

    /** Null if nobody observes the call. */
    private final @Nullable ObservedCall observed;

    /** The thread that is in {@link #submit}. Not volatile: a thread only asks whether it is that one. */
    private @Nullable Thread caller;

    PendingCommand(RunningReplica replica, Bytes command) {
        this.replica = replica;
        this.command = command;
        this.target = replica.callbacks().forCall();
        this.result = target.newResult();
        this.observed = replica.observers().begin(ObservedKind.SUBMIT);
    }

    /** Completes the {@link #result}. */
    abstract void onValue(E value);

    /** Fails the {@link #result}. */
    abstract void onFailure(Throwable failure);

    final CompletionStage<R> submit(Kind<E> kind, @Nullable String key) {
        ConsensusError problem = replica.problemOf(command);
        if (problem != null) {
            ConsensusException refusal = problem.asException();
            if (observed != null) {
                observed.end(CallOutcome.ofFailure(refusal));
            }
            FutureFailure.fail(result, refusal);
            return result;
        }
        caller = Thread.currentThread();
        kind.submit(replica.sessions(), key, command, this, observed);
        caller = null;
        return result;
    }

    @Override
    public final void complete(E value) {
        Runnable completion = () -> onValue(value);
        deliver(
                observed == null ? completion : ending(observed, replica.outcomeOf(value), completion),
                Callbacks.Target.sizeOf(value));
    }

    @Override
    public final void fail(Throwable failure) {
        Runnable completion = () -> onFailure(failure);
        deliver(observed == null ? completion : ending(observed, CallOutcome.ofFailure(failure), completion), 0);
    }

    /** The call ends on the callback's thread, so its time includes the wait for that. */
    private Runnable ending(ObservedCall call, CallOutcome outcome, Runnable completion) {
        return () -> call.end(result.isDone() ? CallOutcome.TIMEOUT : outcome, completion);
    }

    /** Completes the {@link #result} from a later callback than that of {@link #onValue}, in the caller's context. */
    final void asCaller(Runnable completion) {
        if (observed == null) {
            completion.run();
        } else {
            observed.asCaller(completion);
        }
    }

    private void deliver(Runnable completion, int bytes) {
        if (Thread.currentThread().equals(caller)) {
            completion.run();
        } else {
            target.run(completion, bytes);
        }
    }

    @Override
    public final boolean isDone() {
        return result.isDone();
    }
}
