package io.quorate.server.users;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs tasks one at a time: those of one namespace in order, and the namespaces in rotation. Thread-safe. */
final class Turns {

    private final Map<String, Queue<Supplier<CompletableFuture<?>>>> waiting = new LinkedHashMap<>();

    /** The namespace whose task runs; null if none does. */
    private @Nullable String running;

    /** The task starts on any thread. */
    <T> CompletableFuture<T> take(String namespace, Supplier<? extends CompletionStage<T>> task) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<T> result = turn.thenCompose(now -> task.get());
        boolean isFirst;
        synchronized (this) {
            waiting.computeIfAbsent(namespace, same -> new ArrayDeque<>()).add(() -> {
                turn.complete(null);
                return result;
            });
            isFirst = running == null;
            if (isFirst) {
                running = namespace;
            }
        }
        if (isFirst) {
            runWaiting();
        }
        return result;
    }

    synchronized boolean isIdle() {
        return running == null;
    }

    private void runWaiting() {
        for (Supplier<CompletableFuture<?>> task = next(); task != null; task = next()) {
            CompletableFuture<?> started = task.get();
            if (!started.isDone()) {
                started.whenComplete((result, failure) -> runWaiting());
                return;
            }
        }
    }

    /** The namespace that has just had its turn goes behind those that came in the meantime. */
    private synchronized @Nullable Supplier<CompletableFuture<?>> next() {
        Queue<Supplier<CompletableFuture<?>>> last = waiting.remove(running);
        if (last != null && !last.isEmpty()) {
            waiting.put(running, last);
        }
        running = waiting.keySet().stream().findFirst().orElse(null);
        return running == null
                ? null
                : Objects.requireNonNull(waiting.get(running)).remove();
    }
}
