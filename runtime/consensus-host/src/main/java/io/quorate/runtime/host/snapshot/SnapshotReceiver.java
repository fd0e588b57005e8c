package io.quorate.runtime.host.snapshot;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.StateMachine;
import io.quorate.api.internal.FutureFailure;
import io.quorate.api.internal.Shortage;
import io.quorate.api.internal.TransferBudget;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.Outbox;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import io.quorate.runtime.transfer.ChunkWriter;
import io.quorate.runtime.transfer.SnapshotFetcher;
import io.quorate.runtime.transfer.TransferTimer;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a snapshot that the leader offers for catching up. A {@link SnapshotFetcher} downloads it, on the loop lane,
 * and stores it on the background lane. This class then restores the state machine from it on the apply lane, and tells
 * the sender how the transfer has ended.
 */
final class SnapshotReceiver {

    /** After this long without progress, a transfer may be replaced by another node's offer. */
    private static final long STALLED_NANOS = 4 * TransferTimer.RETRY_NANOS;

    /** The delay before an install that lacked disk space or file descriptors is repeated. */
    private static final long REINSTALL_NANOS = 10_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

    /** Callbacks to the replica. */
    interface Host {
        /** Runs {@code action} on the loop lane. */
        void onLoop(Runnable action);

        /** Reports that the snapshot is stored and restored. Called on the loop lane. */
        void snapshotInstalled(NodeId from, SnapshotInfo snapshot);

        /** Reports that a snapshot cannot be stored or installed now. Called on the loop lane. */
        void snapshotFailed(ConsensusError why, Throwable cause);

        /** Reports that the state machine cannot restore the snapshot. Called on any lane. */
        void stateMachineFailed(ConsensusError why, Throwable cause);
    }

    private final class Incoming {
        private final NodeId from;
        private final SnapshotInfo snapshot;
        private final SnapshotFetcher fetcher;
        private final ChunkWriter writer;
        private boolean isStored;

        Incoming(NodeId from, SnapshotInfo snapshot) throws IOException {
            this.from = from;
            this.snapshot = snapshot;
            this.writer = new ChunkWriter(store, snapshot, task -> lanes.background(() -> onDisk(this, task)));
            this.fetcher = new SnapshotFetcher(
                    from,
                    writer,
                    timer,
                    budget,
                    (position, offset) -> outbox.send(
                            Channel.BULK,
                            from,
                            HostMessages.FETCH,
                            HostMessages.fetch(new HostMessages.Fetch(position, offset))));
        }
    }

    private final StateMachine stateMachine;
    private final SnapshotStore store;
    private final Progress restoring = new Progress(OperationProgress.Kind.SNAPSHOT);
    private final Lanes lanes;
    private final Outbox<?> outbox;
    private final Host host;
    private final TransferTimer timer;
    private final TransferBudget budget;
    private @Nullable Incoming incoming;

    SnapshotReceiver(
            StateMachine stateMachine,
            SnapshotStore store,
            Lanes lanes,
            Outbox<?> outbox,
            TransferBudget budget,
            Host host) {
        this.budget = budget;
        this.stateMachine = stateMachine;
        this.store = store;
        this.lanes = lanes;
        this.outbox = outbox;
        this.host = host;
        this.timer = new TransferTimer(lanes.nanoTime());
    }

    /**
     * Whether a transfer from a node other than {@code from} is making progress. Switching to another sender would
     * discard the bytes received so far.
     */
    boolean isBusyWithOther(NodeId from) {
        Incoming transfer = incoming;
        return transfer != null
                && !transfer.from.equals(from)
                && (isInstalling() || timer.silentNanos(lanes.nanoTime()) < STALLED_NANOS);
    }

    boolean isIdle() {
        return incoming == null;
    }

    /** Whether a transfer has bytes left to fetch or to write, and so needs memory. */
    boolean isReceiving() {
        return incoming != null && !incoming.isStored;
    }

    /** Whether a snapshot has arrived whole, and is being stored or restored. */
    boolean isInstalling() {
        return incoming != null && incoming.fetcher.isComplete();
    }

    /** Changes while the state machine reads a peer's snapshot. Any thread may ask. */
    long restoreTicks() {
        return restoring.read().map(OperationProgress::ticks).orElse(0L);
    }

    /** Starts to fetch a snapshot that the core has accepted. */
    void accept(NodeId from, SnapshotInfo snapshot) {
        Incoming transfer = incoming;
        if (transfer != null) {
            boolean same = transfer.from.equals(from) && transfer.snapshot.equals(snapshot);
            if (same || isInstalling()) {
                return;
            }
            end(transfer);
        }
        try {
            incoming = new Incoming(from, snapshot);
        } catch (IOException e) {
            throw Invariant.violation("the loop lane has used the disk: " + e);
        }
        poll();
    }

    private void onDisk(Incoming transfer, ChunkWriter.Task task) {
        if (Attempt.run(task::run, failure -> host.onLoop(() -> notStored(transfer, failure)))
                && transfer.writer.isAwaited()) {
            host.onLoop(this::poll);
        }
    }

    private void notStored(Incoming transfer, Throwable failure) {
        if (incoming == transfer) {
            host.snapshotFailed(SnapshotTaker.errorOf("a peer's snapshot cannot be stored", failure), failure);
            abort(transfer, "it cannot be stored: " + failure);
        }
    }

    void onChunk(NodeId from, HostMessages.Chunk chunk) {
        advance(fetcher -> fetcher.onChunk(from, chunk));
    }

    /** Lets the transfer go on after a tick, or after work of its disk. */
    void poll() {
        advance(fetcher -> {});
    }

    private void advance(SnapshotFetcher.Step step) {
        Incoming transfer = incoming;
        if (transfer == null) {
            return;
        }
        try {
            step.run(transfer.fetcher);
            if (transfer.fetcher.poll(lanes.nanoTime()) && !transfer.isStored) {
                transfer.isStored = true;
                lanes.apply(() -> install(transfer));
            }
        } catch (IOException e) {
            abort(transfer, String.valueOf(e.getMessage()));
        }
    }

    private void install(Incoming transfer) {
        SnapshotInfo snapshot = transfer.snapshot;
        boolean done = Attempt.run(
                () -> {
                    if (stateMachine.lastApplied() < snapshot.position()) {
                        restoring.during("restores a snapshot", () -> {
                            restore(stateMachine, store, snapshot);
                            return snapshot;
                        });
                    }
                },
                failure -> notInstalled(transfer, FutureFailure.of(failure)));
        if (done) {
            host.onLoop(() -> installed(transfer));
        }
    }

    /**
     * Repeats the install later if it only lacked disk space or file descriptors, and the state machine has kept its
     * old state. Any other failure stops the replica.
     */
    private void notInstalled(Incoming transfer, Throwable failure) {
        if (failure instanceof IOException && Shortage.of(failure).isPresent()) {
            ConsensusError why = SnapshotTaker.errorOf("a peer's snapshot cannot be installed", failure);
            host.onLoop(() -> host.snapshotFailed(why, failure));
            lanes.loopAfter(REINSTALL_NANOS, () -> lanes.apply(() -> install(transfer)));
        } else {
            host.stateMachineFailed(why(transfer.snapshot, failure), failure);
        }
    }

    static ConsensusError why(SnapshotInfo snapshot, Throwable failure) {
        return failure instanceof IOException
                ? new ConsensusError.StorageFailed(
                        "the snapshot at " + snapshot.position() + " cannot be restored: " + failure.getMessage())
                : new ConsensusError.ApplyFailed(snapshot.position(), "a snapshot cannot be restored: " + failure);
    }

    /** Replaces the state machine's state with the snapshot's. */
    static void restore(StateMachine stateMachine, SnapshotStore store, SnapshotInfo snapshot) throws IOException {
        try (InputStream in = store.open(snapshot)) {
            stateMachine.restore(snapshot.position(), Progress.counted(in));
        }
        long restored = stateMachine.lastApplied();
        Invariant.check(
                restored == snapshot.position(),
                "the state machine has restored a snapshot at position %d, but reports position %d",
                snapshot.position(),
                restored);
    }

    private void installed(Incoming transfer) {
        if (incoming == transfer) {
            incoming = null;
        }
        host.snapshotInstalled(transfer.from, transfer.snapshot);
        outbox.send(
                Channel.BULK,
                transfer.from,
                HostMessages.RECEIVED,
                HostMessages.position(transfer.snapshot.position()));
    }

    private void abort(Incoming aborted, String why) {
        LOG.warn(
                "the transfer of the snapshot at position {} from node {} is aborted: {}",
                aborted.snapshot.position(),
                aborted.from,
                why);
        end(aborted);
        decline(aborted.from, aborted.snapshot.position());
    }

    /** Notifies the sender that this node declines its snapshot, or aborts the transfer. */
    void decline(NodeId from, long position) {
        outbox.send(Channel.BULK, from, HostMessages.DECLINED, HostMessages.position(position));
        cancel(from, position);
    }

    /** Ends the transfer of this snapshot, unless all its bytes have arrived. */
    void cancel(NodeId from, long position) {
        Incoming transfer = incoming;
        if (transfer != null
                && !isInstalling()
                && transfer.from.equals(from)
                && transfer.snapshot.position() == position) {
            end(transfer);
        }
    }

    private void end(Incoming ended) {
        incoming = null;
        lanes.background(ended.fetcher::close);
    }

    /** Closes an incomplete transfer. Call it after the lanes are closed. */
    void close() {
        Incoming transfer = incoming;
        incoming = null;
        if (transfer != null) {
            transfer.fetcher.close();
        }
    }
}
