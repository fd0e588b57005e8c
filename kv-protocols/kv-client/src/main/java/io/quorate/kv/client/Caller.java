package io.quorate.kv.client;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The user of the client who waits for a write. A caller gives up by cancelling the write's future, or by completing
 * it, as {@code orTimeout} does. That does not reach the futures which it depends on, so this class passes it on.
 * Thread-safe.
 */
final class Caller {

    private final CompletableFuture<?> result;

    private Caller(CompletableFuture<?> result) {
        this.result = result;
    }

    /** Starts a write, and returns the future that its caller gets. */
    static <T> CompletableFuture<T> of(Function<Caller, CompletableFuture<T>> write) {
        CompletableFuture<T> result = new CompletableFuture<>();
        write.apply(new Caller(result)).whenComplete((value, failure) -> {
            if (failure == null) {
                result.complete(value);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    /** Starts a step unless the caller has given up, and cancels it when the caller does. */
    <T> CompletableFuture<T> step(Supplier<CompletableFuture<T>> start) {
        if (result.isDone()) {
            return CompletableFuture.failedFuture(new CancellationException());
        }
        CompletableFuture<T> step = start.get();
        result.whenComplete((value, failure) -> step.cancel(false));
        return step;
    }
}
