package io.quorate.runtime.support;

import io.quorate.api.ConsensusError;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The results that callers await from work on lanes. Closed lanes drop their tasks, so whoever closes them fails these
 * too. Thread-safe.
 */
public final class OpenResults {

    // Futures are meant to be compared by identity.
    @SuppressWarnings("UndefinedEquals")
    private final Set<CompletableFuture<?>> open = new LinkedHashSet<>();

    private @Nullable ConsensusError failure;

    /** Has {@link #failAll} fail {@code result}, also if that was called before, and returns it. */
    public <T> CompletableFuture<T> add(CompletableFuture<T> result) {
        ConsensusError why = addUnlessFailed(result);
        if (why != null) {
            result.completeExceptionally(why.asException());
        }
        result.whenComplete((value, thrown) -> remove(result));
        return result;
    }

    private synchronized @Nullable ConsensusError addUnlessFailed(CompletableFuture<?> result) {
        if (failure == null) {
            open.add(result);
        }
        return failure;
    }

    // A future equals only itself.
    @SuppressWarnings("CollectionUndefinedEquality")
    private synchronized void remove(CompletableFuture<?> result) {
        open.remove(result);
    }

    /** Fails the open results, oldest first, and all later ones. */
    public void failAll(ConsensusError why) {
        List<CompletableFuture<?>> left;
        synchronized (this) {
            failure = why;
            left = List.copyOf(open);
        }
        left.forEach(result -> result.completeExceptionally(why.asException()));
    }
}
