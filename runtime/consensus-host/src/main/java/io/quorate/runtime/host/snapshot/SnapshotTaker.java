package io.quorate.runtime.host.snapshot;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.SnapshotStore.Draft;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.api.internal.FutureFailure;
import io.quorate.api.internal.Shortage;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.platform.DiskFullException;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes snapshots of this node's state. It captures the state on the apply lane, gets the core's header on the loop
 * lane, and writes both on the background lane. Only one snapshot is taken at a time; requests that arrive meanwhile
 * share its result.
 */
final class SnapshotTaker {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTaker.class);

    private static final int BUFFER_BYTES = 1 << 13;
    private static final long PREPARE_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    /** Callbacks to the replica. */
    interface Host {
        /** Runs {@code action} on the loop lane. */
        void onLoop(Runnable action);

        /** Returns the core's header for a snapshot at this position. Called on the loop lane. */
        Bytes headerFor(long position);

        /** Reports that the snapshot is durable and current. Called on the loop lane. */
        void snapshotTaken(SnapshotInfo snapshot);

        /**
         * Reports that no snapshot could be taken; the state and the previous snapshot are unchanged. Called on the
         * loop lane.
         */
        void snapshotFailed(ConsensusError why, Throwable cause);

        /** Reports that the stored snapshot already has the present state. Called on the loop lane. */
        void snapshotUnneeded();

        /** Reports that the state is damaged. Called on any lane. */
        void stateMachineFailed(ConsensusError why, Throwable cause);
    }

    private final StateMachine stateMachine;
    private final SnapshotStore store;
    private final Lanes lanes;
    private final Host host;
    private final Permits.Holder permit;
    private final Progress progress;
    private final List<CompletableFuture<Long>> waiting = new ArrayList<>();
    private boolean busy;
    private boolean isCapturing;
    private @Nullable SnapshotInfo current;

    /** The bytes that the last snapshot wrote: for a checkpoint, only those of its new files. */
    private volatile long writtenBytes;

    private volatile @Nullable StateSnapshot held;

    /**
     * Identifies the snapshot attempt that holds one of the node's snapshot permits. Cleared once the state is
     * captured.
     */
    private volatile @Nullable Object preparing;

    private volatile boolean closed;

    SnapshotTaker(
            StateMachine stateMachine,
            SnapshotStore store,
            Lanes lanes,
            Host host,
            Permits.Holder permit,
            Progress progress) {
        this.permit = permit;
        this.progress = progress;
        this.stateMachine = stateMachine;
        this.store = store;
        this.lanes = lanes;
        this.host = host;
    }

    /** Records a recovered or installed snapshot as current, unless a newer one was taken meanwhile. Loop lane only. */
    void currentIs(SnapshotInfo snapshot) {
        if (snapshot.position() >= position()) {
            current = snapshot;
            writtenBytes = snapshot.size();
        }
    }

    long writtenBytes() {
        return writtenBytes;
    }

    boolean isBusy() {
        return busy;
    }

    /** Present from before the capture until the waiters have their outcome. Any thread may ask. */
    Optional<OperationProgress> progress() {
        return closed ? Optional.empty() : progress.read();
    }

    boolean isCapturing() {
        return isCapturing;
    }

    /** Completes {@code outcome} with the snapshot in progress, or else with the next one. */
    void await(CompletableFuture<Long> outcome) {
        waiting.add(outcome);
    }

    /** Whether someone waits for a snapshot that has not begun. */
    boolean isAwaited() {
        return !busy && !waiting.isEmpty();
    }

    @Nullable
    SnapshotInfo current() {
        return current;
    }

    /** The position of the current snapshot, 0 if there is none. */
    long position() {
        return current == null ? 0 : current.position();
    }

    /** Takes a snapshot, or joins the one in progress, and completes {@code outcome} with its position. */
    void take(@Nullable CompletableFuture<Long> outcome) {
        if (outcome != null) {
            waiting.add(outcome);
        }
        if (!busy) {
            busy = true;
            isCapturing = true;
            progress.begin(Progress.WAITS_FOR_STATE);
            lanes.apply(this::prepareWithPermit);
        }
    }

    /**
     * Acquires one of the permits that limit the node's concurrent snapshots, and captures the state. This task queues
     * on the apply lane behind the commands that wait to be applied, so a slow state machine works through them before
     * the permit is taken.
     */
    private void prepareWithPermit() {
        Runnable granted = () -> {
            limitPermit();
            progress.begin(Progress.WAITS_FOR_STATE);
            lanes.apply(this::prepare);
        };
        progress.awaitTurn();
        if (permit.acquireOrQueue(granted)) {
            limitPermit();
            prepare();
        }
    }

    /**
     * Releases this group's snapshot permit after a timeout if the state machine blocks, so that the node's other
     * groups can still take snapshots.
     */
    private void limitPermit() {
        if (permit.isShared()) {
            Object attempt = new Object();
            preparing = attempt;
            lanes.loopAfter(PREPARE_NANOS_MAX, () -> {
                if (attempt.equals(preparing)) {
                    permit.release();
                }
            });
        }
    }

    private void prepare() {
        Attempt.run(
                () -> {
                    StateSnapshot prepared = progress.during("saves its state", stateMachine::prepareSnapshot);
                    preparing = null;
                    held = prepared;
                    host.onLoop(() -> prepared(prepared));
                },
                this::notPrepared);
    }

    /** Capturing only reads the state, so the replica goes on unless that has found damage. */
    private void notPrepared(Throwable failure) {
        preparing = null;
        if (failure instanceof ConsensusException known && known.error() instanceof ConsensusError.Corrupt damage) {
            host.stateMachineFailed(damage, failure);
        } else {
            host.onLoop(() -> failed("the state machine cannot save its state", failure));
        }
    }

    private void prepared(StateSnapshot prepared) {
        isCapturing = false;
        progress.awaitThread();
        long position = prepared.position();
        if (position < position() || (position == position() && !store.isDamaged())) {
            lanes.background(() -> {
                closeState(prepared);
                host.onLoop(() -> published(null));
            });
            return;
        }
        Bytes header = host.headerFor(position);
        lanes.background(() -> write(prepared, header));
    }

    private void write(StateSnapshot prepared, Bytes header) {
        Attempt.run(
                () -> {
                    SnapshotInfo published = publishAndClose(prepared, header);
                    host.onLoop(() -> published(published));
                },
                failure -> host.onLoop(() -> failed("no snapshot could be taken", failure)));
    }

    /** Closes the state before the loop lane hears of the end, and may capture the next one. */
    private @Nullable SnapshotInfo publishAndClose(StateSnapshot prepared, Bytes header) throws IOException {
        try {
            SnapshotInfo published = progress.during(
                            "writes its snapshot", () -> Optional.ofNullable(publish(prepared, header)))
                    .orElse(null);
            checkPosition(prepared, published);
            return published;
        } finally {
            closeState(prepared);
        }
    }

    /** The error for a snapshot that could not be stored. It distinguishes a full disk from a failed one. */
    static ConsensusError errorOf(String what, Throwable failure) {
        boolean isFull =
                Shortage.of(failure).isPresent() ? Shortage.isDiskFull(failure) : failure instanceof DiskFullException;
        return isFull
                ? new ConsensusError.DiskFull(what + ": " + failure.getMessage())
                : new ConsensusError.StorageFailed(what + ": " + failure);
    }

    private static void checkPosition(StateSnapshot state, @Nullable SnapshotInfo published) {
        Invariant.check(
                published == null || published.position() == state.position(),
                "a state at position %d is stored as one at %d",
                state.position(),
                published == null ? 0 : published.position());
    }

    /** Writes and publishes the snapshot. Returns null if a peer's snapshot has superseded it. */
    private @Nullable SnapshotInfo publish(StateSnapshot prepared, Bytes header) throws IOException {
        long position = prepared.position();
        if (isCovered(position)) {
            return null;
        }
        try (Draft draft = store.create(position, header)) {
            if (!draft.addCheckpoint(prepared, () -> closed)) {
                OutputStream out = new BufferedOutputStream(new Stoppable(draft.out()), BUFFER_BYTES);
                prepared.writeTo(Progress.counted(out));
                out.flush();
            }
            if (isCovered(position)) {
                return null;
            }
            long size = draft.size();
            progress.begin("syncs its snapshot");
            SnapshotInfo published = draft.publish();
            writtenBytes = size;
            Invariant.check(
                    isCovered(position), "a snapshot at position %d was taken, and the stored one is older", position);
            return published;
        }
    }

    /**
     * Whether the stored snapshot makes a snapshot at {@code position} unnecessary: it is newer, or it is at that
     * position and intact.
     */
    private boolean isCovered(long position) {
        long stored = store.current().map(SnapshotInfo::position).orElse(0L);
        return stored > position || (stored == position && !store.isDamaged());
    }

    private void published(@Nullable SnapshotInfo published) {
        if (published == null) {
            host.snapshotUnneeded();
            done(position());
            return;
        }
        Invariant.check(
                published.position() >= position(),
                "a snapshot at position %d replaces one at %d",
                published.position(),
                position());
        current = published;
        host.snapshotTaken(published);
        done(published.position());
    }

    private void failed(String what, Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        ConsensusError why = errorOf(what, cause);
        busy = false;
        isCapturing = false;
        progress.end();
        permit.release();
        host.snapshotFailed(why, cause);
        takeWaiting().forEach(outcome -> outcome.completeExceptionally(new ConsensusException(why, cause)));
    }

    private void done(long position) {
        busy = false;
        progress.end();
        permit.release();
        takeWaiting().forEach(outcome -> outcome.complete(position));
    }

    private List<CompletableFuture<Long>> takeWaiting() {
        List<CompletableFuture<Long>> outcomes = new ArrayList<>(waiting);
        waiting.clear();
        return outcomes;
    }

    private void closeState(StateSnapshot prepared) {
        held = null;
        Attempt.run(prepared::close, failure -> LOG.warn("a captured state cannot be closed", failure));
    }

    /** Cancels the snapshot that is being written. May be called on any thread. */
    void stop() {
        closed = true;
        permit.close();
    }

    /** Closes a captured state that was never written. Call it after the lanes are closed. */
    void close() {
        StateSnapshot left = held;
        if (left != null) {
            closeState(left);
        }
    }

    /** Fails all pending snapshot requests. */
    void refuseAll(ConsensusError why) {
        takeWaiting().forEach(outcome -> outcome.completeExceptionally(why.asException()));
    }

    /** A stream that fails once the engine is closing, so that closing need not wait for a large snapshot. */
    private final class Stoppable extends FilterOutputStream {
        Stoppable(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int size) throws IOException {
            if (closed) {
                throw new IOException("the engine closes");
            }
            out.write(bytes, offset, size);
        }
    }
}
