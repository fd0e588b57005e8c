package io.quorate.server.users;

import io.quorate.kv.protocol.KvFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets all callers that arrive while an attempt runs wait for that one, and completes their futures in the order of
 * their calls. Thread-safe.
 */
final class SharedAttempt {

    private final Supplier<CompletionStage<?>> attempt;
    private List<CompletableFuture<Void>> waiting = new ArrayList<>();

    /** The supplier must not throw. */
    SharedAttempt(Supplier<CompletionStage<?>> attempt) {
        this.attempt = attempt;
    }

    CompletableFuture<Void> join() {
        CompletableFuture<Void> own = new CompletableFuture<>();
        boolean isFirst;
        synchronized (this) {
            isFirst = waiting.isEmpty();
            waiting.add(own);
        }
        if (isFirst) {
            attempt.get().whenComplete((result, failure) -> end(failure));
        }
        return own;
    }

    private void end(@Nullable Throwable failure) {
        List<CompletableFuture<Void>> ended;
        synchronized (this) {
            ended = waiting;
            waiting = new ArrayList<>();
        }
        for (CompletableFuture<Void> each : ended) {
            if (failure == null) {
                each.complete(null);
            } else {
                each.completeExceptionally(KvFailure.of(failure));
            }
        }
    }
}
