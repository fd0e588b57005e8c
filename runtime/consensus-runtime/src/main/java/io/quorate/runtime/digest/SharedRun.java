package io.quorate.runtime.digest;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Work that runs once at a time, however many ask for it. A request that arrives during a run gets that run's result if
 * it is recent enough. All other such requests share one more run. Thread-safe.
 *
 * @param <T> the result of a run
 */
public final class SharedRun<T> {

    private record Request<T>(Predicate<T> accepts, CompletableFuture<T> result) {}

    private final Supplier<CompletionStage<T>> work;

    /** The requests from before the present run; empty if there is none. */
    private List<Request<T>> early = List.of();

    private final List<Request<T>> late = new ArrayList<>();

    public SharedRun(Supplier<CompletionStage<T>> work) {
        this.work = work;
    }

    synchronized boolean isRunning() {
        return !early.isEmpty();
    }

    /**
     * Asks for a result.
     *
     * @param accepts whether the result of a run that has begun before this call will do
     */
    public CompletableFuture<T> request(Predicate<T> accepts) {
        Request<T> request = new Request<>(accepts, new CompletableFuture<>());
        if (add(request)) {
            run();
        }
        return request.result;
    }

    /** Returns whether the request needs a new run. */
    private synchronized boolean add(Request<T> request) {
        if (early.isEmpty()) {
            early = List.of(request);
            return true;
        }
        late.add(request);
        return false;
    }

    private void run() {
        CompletableFuture.completedFuture(work).thenCompose(Supplier::get).whenComplete(this::onEnd);
    }

    private void onEnd(T value, @Nullable Throwable failure) {
        List<Request<T>> served;
        List<Request<T>> next = new ArrayList<>();
        synchronized (this) {
            served = new ArrayList<>(early);

            for (Request<T> each : late) {
                (failure == null && each.accepts.test(value) ? served : next).add(each);
            }
            late.clear();
            early = next;
        }
        for (Request<T> each : served) {
            if (failure == null) {
                each.result.complete(value);
            } else {
                each.result.completeExceptionally(failure);
            }
        }
        if (!next.isEmpty()) {
            run();
        }
    }
}
