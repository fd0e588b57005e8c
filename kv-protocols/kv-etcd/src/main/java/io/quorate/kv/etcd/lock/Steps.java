package io.quorate.kv.etcd.lock;

import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdException.Code;
import io.quorate.kv.etcd.store.EtcdStore;
import io.quorate.kv.etcd.v3.WatchCreateRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the key-value requests that make up one call of etcd's Lock or Election service, one after another, until the
 * call's result is complete or cancelled.
 *
 * @param <R> the result
 */
final class Steps<R> {

    private static final Executor AFTER_PAUSE =
            CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS, Runnable::run);

    private final EtcdStore store;
    private final CompletableFuture<R> result = new CompletableFuture<>();
    private volatile @Nullable CompletableFuture<Long> change;

    Steps(EtcdStore store) {
        this.store = store;
        result.whenComplete((value, failure) -> stopWatching());
    }

    /** Runs a call that consists of one request. */
    static <V, R> CompletableFuture<R> single(EtcdStore store, CompletableFuture<V> request, Function<V, R> reply) {
        Steps<R> steps = new Steps<>(store);
        steps.after(request, value -> steps.result.complete(reply.apply(value)));
        return steps.result;
    }

    CompletableFuture<R> result() {
        return result;
    }

    /**
     * Passes the response of {@code request} to {@code next}. If the request fails, or {@code next} throws,
     * {@link #result()} fails.
     */
    <V> void after(CompletableFuture<V> request, Consumer<V> next) {
        request.thenAccept(value -> {
                    if (!result.isDone()) {
                        next.accept(value);
                    }
                })
                .whenComplete((none, failure) -> {
                    if (failure != null) {
                        fail(EtcdException.of(failure));
                    }
                });
    }

    /** Like {@link #after}, but repeats the read while the cluster is unavailable. */
    <V> void afterRead(Supplier<CompletableFuture<V>> read, Consumer<V> next) {
        CompletableFuture<V> attempt = read.get();
        attempt.whenComplete((value, failure) -> {
            if (failure == null || EtcdException.of(failure).code() != Code.UNAVAILABLE) {
                after(attempt, next);
            } else if (!result.isDone()) {
                AFTER_PAUSE.execute(() -> afterRead(read, next));
            }
        });
    }

    /**
     * Waits for the first event of the watches, and passes its revision to {@code next}; 0 if the event was compacted.
     */
    void afterChange(List<WatchCreateRequest> watches, Consumer<Long> next) {
        CompletableFuture<Long> first = FirstEvent.of(store, watches);
        change = first;
        if (result.isDone()) {
            stopWatching();
        }
        after(first, next);
    }

    private void stopWatching() {
        CompletableFuture<Long> watched = change;
        if (watched != null) {
            watched.cancel(false);
        }
    }

    /** Fails the call. As in etcd, the Lock and Election services report a client's mistake with the code UNKNOWN. */
    private void fail(EtcdException error) {
        boolean isMistake = error.code() == Code.NOT_FOUND || error.code() == Code.INVALID_ARGUMENT;
        result.completeExceptionally(
                isMistake ? new EtcdException(Code.UNKNOWN, String.valueOf(error.getMessage())) : error);
    }
}
