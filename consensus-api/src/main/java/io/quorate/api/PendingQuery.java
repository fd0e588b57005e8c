package io.quorate.api;

import io.quorate.api.support.FutureFailure;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A query of {@link Replica#read}, from the news that the state is ready to its result. */
record PendingQuery<T>(Replica replica, StateQueries.Query<T> query, CompletableFuture<T> result) {

    /** Runs the query if the state is ready, and its caller still waits. Call it as a callback. */
    void onReadiness(ReadResult readiness, @Nullable Throwable failure) {
        if (failure != null) {
            FutureFailure.fail(result, failure);
        } else if (readiness instanceof ReadResult.Refused refused) {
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
        Callbacks.Target target = replica.callbacks().forCall();
        CompletableFuture<T> queried = query.run(target).toCompletableFuture();
        if (queried.isDone()) {
            onValue(queried.join(), stillValid);
        } else {
            then(target.deliver(queried), value -> onValue(value, stillValid));
            limitWaitForBlockedQuery();
        }
    }

    /** That query may wait for this one, which it has had another thread ask for. */
    private void limitWaitForBlockedQuery() {
        ApplicationCode code = replica.code();
        LockingQuery blocked = code.waitingQuery();
        if (blocked != null) {
            replica.callbacks()
                    .onTimeout(
                            result,
                            SubmitLimits.DEFAULT.timeout(),
                            () -> {
                                if (code.isRunning(blocked)) {
                                    FutureFailure.fail(result, blocked.deadlock());
                                }
                            });
        }
    }

    /** If the lease has expired during the query, it is repeated as a linearizable read. */
    private void onValue(T value, BooleanSupplier stillValid) {
        if (stillValid.getAsBoolean()) {
            result.complete(value);
        } else {
            then(replica.readWhen(replica::linearizable, query), result::complete);
        }
    }

    private void then(CompletionStage<T> step, Consumer<T> next) {
        step.thenAccept(next)
                .exceptionally(
                        failure -> {
                            FutureFailure.fail(result, failure);
                            return null;
                        });
    }
}
