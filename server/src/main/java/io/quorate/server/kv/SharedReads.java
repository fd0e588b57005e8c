package io.quorate.server.kv;

import io.quorate.api.ConsensusError;
import io.quorate.api.ReadResult;
import io.quorate.support.Burst;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches short linearizable reads, so that they share a read index and the hand-off to a reader thread. Only a few
 * read indexes are requested at a time, unless they take long, as over a long link; reads that arrive meanwhile wait
 * for the next request. A read's index is therefore always requested after the read arrived, as linearizability
 * requires.
 */
final class SharedReads {

    private static final int IN_FLIGHT_MAX = 4;

    /** This long after the last request, another may exceed {@link #IN_FLIGHT_MAX}. */
    private static final long GAP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final int WAITING_MAX = 100_000;

    /**
     * The most replies that are sent in one {@link Burst}. The limit bounds their memory, since each reply can be as
     * large as a stored value. It also lets the network's thread send the first replies while the others are read.
     */
    private static final int BURST_MAX = 16;

    private final Supplier<CompletionStage<ReadResult>> engine;
    private final Executor readers;
    private final LongSupplier nanoTime;
    private long requestedNanos;
    private Queue<Read<?>> waiting = new ArrayDeque<>();
    private int inFlight;

    /** The reads whose read index has been requested. */
    private int requested;

    /** Whether a read index is about to be requested for the waiting reads. */
    private boolean requestScheduled;

    /**
     * Creates an instance with an empty queue.
     *
     * @param engine requests a read index
     * @param readers runs the reads
     */
    SharedReads(Supplier<CompletionStage<ReadResult>> engine, Executor readers, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.engine = engine;
        this.readers = readers;
    }

    /** Calls {@code answer} with the read index or the engine's refusal, once that is known. */
    <T> CompletionStage<T> read(Function<ReadResult, T> answer) {
        Read<T> read = new Read<>(answer);
        synchronized (this) {
            if (waiting.size() + requested >= WAITING_MAX) {
                return CompletableFuture.failedStage(
                        new ConsensusError.Overloaded("waiting reads", WAITING_MAX).asException());
            }
            waiting.add(read);
            if (requestScheduled || (inFlight >= IN_FLIGHT_MAX && nanoTime.getAsLong() - requestedNanos < GAP_NANOS)) {
                return read.outcome;
            }
            inFlight++;
            requestScheduled = true;
        }
        // Request the read index at the end of the caller's Burst, so that the other reads of that
        // Burst share it. Wrapping the request in a new Burst makes the engine handle it on this
        // thread.
        if (!Burst.atEnd(() -> Burst.run(this::requestForWaiting))) {
            requestForWaiting();
        }
        return read.outcome;
    }

    /** Requests one read index for all waiting reads, if there are any. */
    private void requestForWaiting() {
        Queue<Read<?>> batch;
        synchronized (this) {
            requestScheduled = false;
            batch = waiting;
            if (batch.isEmpty()) {
                inFlight--;
                return;
            }
            waiting = new ArrayDeque<>();
            requestedNanos = nanoTime.getAsLong();
            requested += batch.size();
        }
        requestReadIndex().whenComplete((readIndex, failure) -> {
            synchronized (this) {
                requested -= batch.size();
            }
            requestForWaiting();
            answer(batch, readIndex, failure);
        });
    }

    private CompletionStage<ReadResult> requestReadIndex() {
        try {
            return engine.get();
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedStage(e);
        }
    }

    private void answer(Queue<Read<?>> batch, ReadResult readIndex, @Nullable Throwable failure) {
        try {
            readers.execute(() -> end(batch, readIndex, failure));
        } catch (RejectedExecutionException e) {
            batch.forEach(read -> read.end(readIndex, e));
        }
    }

    /**
     * Completes the reads that share a read index. Each is removed from the queue as it is answered, so that its reply
     * can be freed: all the replies together may not fit into the heap.
     */
    private static void end(Queue<Read<?>> batch, ReadResult readIndex, @Nullable Throwable failure) {
        while (!batch.isEmpty()) {
            Burst.run(() -> {
                for (int i = 0; i < BURST_MAX && !batch.isEmpty(); i++) {
                    batch.remove().end(readIndex, failure);
                }
            });
        }
    }

    private static final class Read<T> {
        private final Function<ReadResult, T> answer;
        private final CompletableFuture<T> outcome = new CompletableFuture<>();

        Read(Function<ReadResult, T> answer) {
            this.answer = answer;
        }

        void end(ReadResult readIndex, @Nullable Throwable failure) {
            if (failure != null) {
                outcome.completeExceptionally(failure);
                return;
            }
            try {
                outcome.complete(answer.apply(readIndex));
            } catch (RuntimeException | Error e) {
                outcome.completeExceptionally(e);
            }
        }
    }
}
