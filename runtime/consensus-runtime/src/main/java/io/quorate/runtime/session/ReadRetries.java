package io.quorate.runtime.session;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.host.HostedEngine;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.Burst;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Retries the reads that the engine refuses during an election or a change of engine. Thread-safe. */
final class ReadRetries {

    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final class Read implements Consumer<ReadResult> {
        private final ReadMode mode;
        private final long deadlineNanos = lanes.nanoTime() + timeoutNanos;
        private final Consumer<ReadResult> reader;

        Read(ReadMode mode, Consumer<ReadResult> reader) {
            this.mode = mode;
            this.reader = reader;
        }

        /** Whether the read may be retried. A stale read may not: it must be answered or refused at once. */
        boolean mayWait() {
            return !(mode instanceof ReadMode.Stale);
        }

        /** Takes the result of an attempt. */
        @Override
        public void accept(ReadResult result) {
            if (!(result instanceof ReadResult.Refused refused
                    && mayWait()
                    && isTemporary(refused.error())
                    && postpone(this))) {
                reader.accept(result);
            }
        }
    }

    private final ConsensusEngine engine;
    private final Lanes lanes;
    private final long timeoutNanos;
    private final int waitingMax;
    private final Supplier<@Nullable ConsensusError> suspension;

    private List<Read> waiting = new ArrayList<>();

    private volatile @Nullable ConsensusError failure;

    /** @param suspension returns the error for reads that need the group, while it cannot serve them */
    ReadRetries(
            ConsensusEngine engine,
            Lanes lanes,
            Duration timeout,
            int waitingMax,
            Supplier<@Nullable ConsensusError> suspension) {
        this.suspension = suspension;
        this.engine = engine;
        this.lanes = lanes;
        this.timeoutNanos = timeout.toNanos();
        this.waitingMax = waitingMax;
    }

    void read(ReadMode mode, Consumer<ReadResult> reader) {
        attempt(new Read(mode, reader));
    }

    CompletionStage<ReadResult> read(ReadMode mode) {
        CompletableFuture<ReadResult> result = new CompletableFuture<>();
        read(mode, result::complete);
        return result;
    }

    private void attempt(Read read) {
        ConsensusError error = failure == null && read.mayWait() ? suspension.get() : failure;
        if (error == null) {
            HostedEngine.read(engine, read.mode, read);
        } else {
            read.reader.accept(new ReadResult.Refused(error));
        }
    }

    /** Whether a read that meets this error is retried until its deadline. */
    boolean isTemporary(ConsensusError error) {
        return engine.capabilities().contains(Capability.FAIL_OVER)
                && (error instanceof ConsensusError.NotLeader
                        || error instanceof ConsensusError.NoQuorum
                        || error instanceof ConsensusError.LeadershipLost
                        || error instanceof ConsensusError.Timeout);
    }

    /**
     * Queues a read for a retry. Returns false if its deadline has passed, the queue is full, or {@link #fail} was
     * called.
     */
    private synchronized boolean postpone(Read read) {
        if (failure != null || waiting.size() >= waitingMax || lanes.nanoTime() - read.deadlineNanos >= 0) {
            return false;
        }
        if (waiting.isEmpty()) {
            lanes.loopAfter(PAUSE_NANOS, this::retry);
        }
        waiting.add(read);
        return true;
    }

    private void retry() {
        List<Read> due;
        synchronized (this) {
            due = waiting;
            waiting = new ArrayList<>();
        }
        Burst.run(() -> due.forEach(this::attempt));
    }

    /** Refuses the waiting reads and all later ones. */
    void fail(ConsensusError error) {
        synchronized (this) {
            if (failure == null) {
                failure = error;
            }
        }
        retry();
    }
}
