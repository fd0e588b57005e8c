package io.quorate.kv.client;

import io.quorate.api.internal.FutureFailure;
import io.quorate.kv.protocol.Backoff;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Runs a transaction's body again after each conflict, until the transaction commits or its {@code RetryLimit} is
 * reached.
 */
final class TransactionLoop {

    private final KvClient client;
    private final Calls calls;
    private final RetryLimit limit;
    private final long beginNanos = System.nanoTime();
    private int attempts;

    TransactionLoop(KvClient client, Calls calls, RetryLimit limit) {
        this.client = client;
        this.calls = calls;
        this.limit = limit;
    }

    <T> CompletableFuture<Committed<T>> run(Function<KvTransaction, ? extends CompletionStage<T>> body) {
        return Caller.of(caller -> run(caller, body));
    }

    private <T> CompletableFuture<Committed<T>> run(
            Caller caller, Function<KvTransaction, ? extends CompletionStage<T>> body) {
        attempts++;
        return attempt(caller, body)
                .handle((committed, failure) -> {
                    if (failure == null) {
                        return CompletableFuture.completedFuture(committed);
                    }
                    Throwable cause = FutureFailure.of(failure);
                    OptionalLong delay = delayAfter(cause);
                    return delay.isEmpty()
                            ? CompletableFuture.<Committed<T>>failedFuture(last(cause))
                            : calls.pause(delay.getAsLong()).thenCompose(over -> run(caller, body));
                })
                .thenCompose(next -> next);
    }

    private <T> CompletableFuture<Committed<T>> attempt(
            Caller caller, Function<KvTransaction, ? extends CompletionStage<T>> body) {
        KvTransaction transaction = client.transaction();
        try {
            return body.apply(transaction)
                    .toCompletableFuture()
                    .thenCompose(
                            result -> caller.step(transaction::commit).thenApply(at -> transaction.done(result, at)));
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Like {@link #run}, but on the caller's thread, so the body may block. */
    <T> Committed<T> runNow(Function<KvTransaction, T> body) {
        while (true) {
            attempts++;
            KvTransaction transaction = client.transaction();
            Throwable cause;
            try {
                T result = body.apply(transaction);
                return transaction.done(result, transaction.commit().join());
            } catch (RuntimeException e) {
                cause = FutureFailure.of(e);
            }
            OptionalLong delay = delayAfter(cause);
            if (delay.isEmpty()) {
                throw FutureFailure.unchecked(last(cause));
            }
            KvNow.of(calls.pause(delay.getAsLong()));
        }
    }

    /** How long to wait before the next attempt, in milliseconds; absent if there is no next attempt. */
    private OptionalLong delayAfter(Throwable cause) {
        Backoff backoff = calls.backoff(RetryPolicy.Operation.TRANSACTION);
        if (!isConflict(cause) || attempts >= limit.attemptsMax() || !backoff.allowsRetry(attempts)) {
            return OptionalLong.empty();
        }
        long delay = backoff.delayMillis(attempts);
        long elapsedMillis = (System.nanoTime() - beginNanos) / 1_000_000;
        return elapsedMillis + delay >= limit.deadline().toMillis() ? OptionalLong.empty() : OptionalLong.of(delay);
    }

    private Throwable last(Throwable cause) {
        return cause instanceof KvClientException conflict && conflict.isConflict()
                ? new KvClientException(
                        conflict.code(), "given up after attempt " + attempts + ": " + conflict.getMessage())
                : cause;
    }

    private static boolean isConflict(Throwable cause) {
        return cause instanceof KvClientException error && error.isConflict();
    }
}
