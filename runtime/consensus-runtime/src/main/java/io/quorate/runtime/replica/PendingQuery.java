package io.quorate.runtime.replica;

import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.api.Replica;
import io.quorate.api.SubmitLimits;
import io.quorate.api.internal.FutureFailure;
import io.quorate.runtime.application.Callbacks;
import io.quorate.runtime.application.LockingQuery;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A query of {@link Replica#read}, from the news that the state is ready to its result. */
record PendingQuery<T>(
        RunningReplica replica, StateQueries.Query<T> query, Callbacks.Target target, CompletableFuture<T> result)
        implements Consumer<ReadResult> {

    /** Takes that news, on any thread. */
    @Override
    public void accept(ReadResult readiness) {
        target.execute(() -> onReadiness(readiness));
    }

    /** Takes that news from a stage. */
    void follow(CompletionStage<ReadResult> readiness) {
        readiness.whenComplete((ready, failure) -> {
            if (failure == null) {
                accept(ready);
            } else {
                target.execute(() -> FutureFailure.fail(result, failure));
            }
        });
    }

    /** Runs the query if the state is ready, and its caller still waits. Call it as a callback. */
    private void onReadiness(ReadResult readiness) {
        if (readiness instanceof ReadResult.Refused refused) {
            FutureFailure.fail(result, refused.error().asException());
        } else if (!result.isDone()) {
            try {
                onReady(((ReadResult.Ready) readiness).stillValid());
            } catch (RuntimeException | Error e) {
                FutureFailure.fail(result, e);
            }
        }
    }

    private void onReady(BooleanSupplier stillValid) {
        Callbacks.Target next = replica.callbacks().forCall();
        CompletableFuture<T> queried = query.run(next).toCompletableFuture();
        if (queried.isDone()) {
            onValue(queried.join(), stillValid);
        } else {
            then(next.deliver(queried), value -> onValue(value, stillValid));
            LockingQuery ahead = replica.code().runningQuery();
            if (ahead != null) {
                limitWaitFor(ahead);
            }
        }
    }

    /** That query may have had another thread ask for this one, and may begin to wait for it at any time. */
    private void limitWaitFor(LockingQuery ahead) {
        replica.callbacks().onTimeout(result, SubmitLimits.DEFAULT.timeout(), () -> {
            if (!replica.code().isRunning(ahead)) {
                return;
            }
            if (ahead.isWaiting()) {
                FutureFailure.fail(result, ahead.deadlock());
            } else {
                limitWaitFor(ahead);
            }
        });
    }

    /** If the lease has expired during the query, it is repeated as a linearizable read. */
    private void onValue(T value, BooleanSupplier stillValid) {
        if (stillValid.getAsBoolean()) {
            result.complete(value);
        } else {
            then(
                    replica.readWhen(again -> replica.sessions().read(ReadMode.LINEARIZABLE, again), query),
                    result::complete);
        }
    }

    /** A caller who gives up cancels the step, so that a query which still waits never runs. */
    private void then(CompletionStage<T> step, Consumer<T> next) {
        result.whenComplete((value, failure) -> step.toCompletableFuture().cancel(false));
        step.thenAccept(next).exceptionally(failure -> {
            FutureFailure.fail(result, failure);
            return null;
        });
    }
}
