package io.quorate.server.kv;

import io.quorate.api.Burst;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets short reads share the permissions of the engine, and the thread that answers them. Only a
 * few permissions are requested at a time, and reads that arrive in between wait for the next one.
 * So each permission is requested after the reads that use it.
 */
final class SharedReads {

    private static final int ASKED_MAX = 4;
    private static final int WAITING_MAX = 100_000;

    /** The answers that are sent together. Each can be as large as a value. */
    private static final int TOGETHER_MAX = 16;

    private final Supplier<CompletionStage<ReadResult>> engine;
    private final Executor readers;
    private List<Read<?>> waiting = new ArrayList<>();
    private int asked;

    /** Whether a permission is about to be requested for the waiting reads. */
    private boolean asksSoon;

    /**
     * Creates it without a read.
     *
     * @param engine requests a permission
     * @param readers runs the reads
     */
    SharedReads(Supplier<CompletionStage<ReadResult>> engine, Executor readers) {
        this.engine = engine;
        this.readers = readers;
    }

    /** Reads once there is a permission, or a refusal. */
    <T> CompletionStage<T> read(Function<ReadResult, T> answer) {
        Read<T> read = new Read<>(answer);
        synchronized (this) {
            if (waiting.size() == WAITING_MAX) {
                return CompletableFuture.failedStage(
                        new ConsensusError.Overloaded("waiting reads", WAITING_MAX).asException());
            }
            waiting.add(read);
            if (asksSoon || asked == ASKED_MAX) {
                return read.outcome;
            }
            asked++;
            asksSoon = true;
        }
        // In a burst of its own, the engine takes the request on this thread.
        if (!Burst.atEnd(() -> Burst.run(this::ask))) {
            ask();
        }
        return read.outcome;
    }

    /** Requests a permission for all waiting reads, if there are any. */
    private void ask() {
        List<Read<?>> group;
        synchronized (this) {
            asksSoon = false;
            group = waiting;
            if (group.isEmpty()) {
                asked--;
                return;
            }
            waiting = new ArrayList<>();
        }
        permission()
                .whenComplete(
                        (permission, failure) -> {
                            ask();
                            answer(group, permission, failure);
                        });
    }

    private CompletionStage<ReadResult> permission() {
        try {
            return engine.get();
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private void answer(List<Read<?>> group, ReadResult permission, @Nullable Throwable failure) {
        try {
            readers.execute(() -> end(group, permission, failure));
        } catch (RejectedExecutionException e) {
            group.forEach(read -> read.end(permission, e));
        }
    }

    private static void end(
            List<Read<?>> group, ReadResult permission, @Nullable Throwable failure) {
        for (int first = 0; first < group.size(); first += TOGETHER_MAX) {
            List<Read<?>> part = group.subList(first, Math.min(group.size(), first + TOGETHER_MAX));
            Burst.run(() -> part.forEach(read -> read.end(permission, failure)));
        }
    }

    private static final class Read<T> {
        private final Function<ReadResult, T> answer;
        private final CompletableFuture<T> outcome = new CompletableFuture<>();

        Read(Function<ReadResult, T> answer) {
            this.answer = answer;
        }

        void end(ReadResult permission, @Nullable Throwable failure) {
            if (failure != null) {
                outcome.completeExceptionally(failure);
                return;
            }
            try {
                outcome.complete(answer.apply(permission));
            } catch (RuntimeException | Error e) {
                outcome.completeExceptionally(e);
            }
        }
    }
}
