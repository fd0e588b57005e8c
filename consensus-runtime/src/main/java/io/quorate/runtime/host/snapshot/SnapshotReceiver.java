package io.quorate.runtime.host.snapshot;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.OperationProgress;
import io.quorate.api.Progress;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.SnapshotStore.Draft;
import io.quorate.api.StateMachine;
import io.quorate.api.support.FutureFailure;
import io.quorate.api.support.Shortage;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.host.link.HostMessages;
import io.quorate.runtime.host.link.Outbox;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.support.Attempt;
import io.quorate.runtime.transfer.SnapshotFetcher;
import io.quorate.runtime.transfer.TransferTimer;
import io.quorate.runtime.transfer.TransferWindow;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a snapshot that the leader offers for catching up. It requests the bytes ahead of their
 * arrival, within a {@link TransferWindow}, writes and publishes it on the background lane, and
 * restores the state machine from it on the apply lane. While it waits for its own disk, it reports
 * that to the sender, and neither side times out.
 *
 * <p>Bytes are requested again only if they are late, and something else has arrived on their
 * channel: a later chunk, or the offer, which the sender keeps repeating.
 */
final class SnapshotReceiver {

    /** Fetching pauses while more than this many received bytes wait to be written. */
    static final long UNWRITTEN_BYTES_MAX = 16 << 20;

    /** After this long without progress, a transfer may be replaced by another node's offer. */
    private static final long STALLED_NANOS = 4 * TransferTimer.RETRY_NANOS;

    /** The delay before an install that lacked disk space or file descriptors is repeated. */
    private static final long REINSTALL_NANOS = 10_000_000_000L;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

    /** Callbacks to the replica. */
    interface Host {
        /** Runs {@code action} on the loop lane. */
        void onLoop(Runnable action);

        long roundTripNanos();

        /** Reports that the snapshot is stored and restored. Called on the loop lane. */
        void snapshotInstalled(NodeId from, SnapshotInfo snapshot);

        /** Reports that a snapshot cannot be stored or installed now. Called on the loop lane. */
        void snapshotFailed(ConsensusError why, Throwable cause);

        /** Reports that the state machine cannot restore the snapshot. Called on any lane. */
        void stateMachineFailed(ConsensusError why, Throwable cause);
    }

    private static final class Incoming {
        private final NodeId from;
        private final SnapshotInfo snapshot;
        private @Nullable Draft draft;
        private boolean open;
        private boolean complete;
        private TransferWindow window;

        /** Whether a chunk beyond the next one has arrived since the last progress. */
        private boolean hasGap;

        /** Whether fetching has paused until the disk has written more of the received bytes. */
        private boolean paused;

        private long reportedNanos;

        Incoming(NodeId from, SnapshotInfo snapshot, long nowNanos) {
            this.from = from;
            this.snapshot = snapshot;
            this.reportedNanos = nowNanos;
            this.window = new TransferWindow(snapshot.size(), 0);
        }
    }

    private final StateMachine stateMachine;
    private final SnapshotStore store;
    private final Progress restoring = new Progress(OperationProgress.Kind.SNAPSHOT);
    private final Lanes lanes;
    private final Outbox<?> outbox;
    private final Host host;
    private final TransferTimer timer;
    private final AtomicLong unwrittenBytes = new AtomicLong();
    private @Nullable Incoming incoming;

    SnapshotReceiver(
            StateMachine stateMachine,
            SnapshotStore store,
            Lanes lanes,
            Outbox<?> outbox,
            Host host) {
        this.stateMachine = stateMachine;
        this.store = store;
        this.lanes = lanes;
        this.outbox = outbox;
        this.host = host;
        this.timer = new TransferTimer(lanes.nanoTime());
    }

    /**
     * Whether a transfer from a node other than {@code from} is making progress. Switching to
     * another sender would discard the bytes received so far.
     */
    boolean isBusyWithOther(NodeId from) {
        Incoming transfer = incoming;
        return transfer != null
                && !transfer.from.equals(from)
                && (awaitsDisk(transfer) || timer.silentNanos(lanes.nanoTime()) < STALLED_NANOS);
    }

    boolean isIdle() {
        return incoming == null;
    }

    /** Whether a transfer has bytes left to fetch. */
    boolean isFetching() {
        return incoming != null && !incoming.complete;
    }

    /** Whether a snapshot has arrived whole, and is being stored or restored. */
    boolean isInstalling() {
        return incoming != null && incoming.complete;
    }

    /** Changes while the state machine reads a peer's snapshot. Any thread may ask. */
    long restoreTicks() {
        return restoring.read().map(OperationProgress::ticks).orElse(0L);
    }

    private static boolean awaitsDisk(Incoming transfer) {
        return !transfer.open || transfer.paused || transfer.complete;
    }

    /** Starts to fetch a snapshot that the core has accepted. */
    void accept(NodeId from, SnapshotInfo snapshot) {
        Incoming transfer = incoming;
        if (transfer != null) {
            boolean same = transfer.from.equals(from) && transfer.snapshot.equals(snapshot);
            if (same && !awaitsDisk(transfer)) {
                retryIfLate(transfer);
            }
            if (same || transfer.complete) {
                return;
            }
            end(transfer);
        }
        Incoming started = new Incoming(from, snapshot, lanes.nanoTime());
        incoming = started;
        lanes.background(() -> open(started));
    }

    private void open(Incoming opening) {
        tryToStore(
                opening,
                () -> {
                    Draft draft = store.receive(opening.snapshot);
                    long have = draft.size();
                    host.onLoop(() -> opened(opening, draft, have));
                });
    }

    private void tryToStore(Incoming transfer, Attempt.Action action) {
        Attempt.run(action, failure -> host.onLoop(() -> notStored(transfer, failure)));
    }

    private void notStored(Incoming transfer, Throwable failure) {
        if (incoming == transfer) {
            host.snapshotFailed(
                    SnapshotTaker.errorOf("a peer's snapshot cannot be stored", failure), failure);
            abort(transfer, "it cannot be stored: " + failure);
        }
    }

    private void opened(Incoming opened, Draft draft, long have) {
        opened.draft = draft;
        if (incoming != opened) {
            lanes.background(() -> SnapshotFetcher.closeDraft(draft));
            return;
        }
        Invariant.check(
                have <= opened.snapshot.size(),
                "the store has %d bytes of a snapshot of %d",
                have,
                opened.snapshot.size());
        opened.open = true;
        timer.onProgress(lanes.nanoTime());
        opened.window = new TransferWindow(opened.snapshot.size(), have);
        proceed(opened);
    }

    void onChunk(NodeId from, HostMessages.Chunk chunk) {
        Incoming transfer = incoming;
        if (transfer == null
                || !transfer.open
                || transfer.complete
                || !transfer.from.equals(from)) {
            return;
        }
        if (!chunk.continues(transfer.snapshot, transfer.window.received())) {
            onMisplaced(transfer, chunk);
            return;
        }
        transfer.hasGap = false;
        transfer.window.onChunk(chunk.bytes().size(), lanes.nanoTime());
        timer.onProgress(lanes.nanoTime());
        unwrittenBytes.addAndGet(chunk.bytes().size());
        lanes.background(() -> write(transfer, chunk));
        proceed(transfer);
    }

    /** A copy of an earlier chunk postpones the retry, since the next chunk waits behind it. */
    private void onMisplaced(Incoming transfer, HostMessages.Chunk chunk) {
        if (chunk.position() != transfer.snapshot.position()) {
            return;
        }
        if (chunk.offset() > transfer.window.received()) {
            transfer.hasGap = true;
        } else {
            timer.onProgress(lanes.nanoTime());
        }
    }

    private void proceed(Incoming transfer) {
        if (transfer.window.received() == transfer.snapshot.size()) {
            transfer.complete = true;
            timer.onCompleted();
            lanes.background(() -> publish(transfer));
        } else {
            fetch(transfer);
        }
    }

    private void fetch(Incoming transfer) {
        // While the disk is behind, onTick tries again.
        boolean isDiskBehind = unwrittenBytes.get() > UNWRITTEN_BYTES_MAX;
        transfer.paused = isDiskBehind && transfer.window.isEmpty();
        if (!isDiskBehind && transfer.window.hasRoom()) {
            timer.onRequestSent(lanes.nanoTime());
        }
        while (!isDiskBehind && transfer.window.hasRoom()) {
            request(
                    transfer,
                    transfer.window.request(SnapshotSender.WINDOW_BYTES, lanes.nanoTime()));
        }
    }

    private void retryIfLate(Incoming transfer) {
        if (timer.isRetryDue(lanes.nanoTime() - host.roundTripNanos())) {
            transfer.hasGap = false;
            transfer.window.onLoss();
            fetch(transfer);
        }
    }

    private void request(Incoming transfer, long offset) {
        transfer.reportedNanos = lanes.nanoTime();
        HostMessages.Fetch fetch = new HostMessages.Fetch(transfer.snapshot.position(), offset);
        outbox.send(Channel.BULK, transfer.from, HostMessages.FETCH, HostMessages.fetch(fetch));
    }

    private void write(Incoming transfer, HostMessages.Chunk chunk) {
        unwrittenBytes.addAndGet(-chunk.bytes().size());
        Draft draft = Objects.requireNonNull(transfer.draft);
        tryToStore(
                transfer,
                () -> {
                    Invariant.check(
                            draft.size() == chunk.offset(),
                            "bytes from %d on are written to a snapshot that has %d",
                            chunk.offset(),
                            draft.size());
                    chunk.bytes().writeTo(draft.out());
                });
    }

    private void publish(Incoming transfer) {
        Draft draft = Objects.requireNonNull(transfer.draft);
        tryToStore(
                transfer,
                () -> {
                    makeCurrent(draft, transfer.snapshot.position());
                    lanes.apply(() -> install(transfer));
                });
    }

    /**
     * Makes the received snapshot the stored one, or discards it if a newer snapshot is stored.
     * Replacing the newer one would leave a gap, since the log may already be released up to it.
     */
    private void makeCurrent(Draft draft, long position) throws IOException {
        try (draft) {
            if (storedPosition() > position) {
                draft.discard();
            } else {
                draft.publish();
            }
        }
        long stored = storedPosition();
        Invariant.check(
                stored >= position,
                "a snapshot at position %d was received, and the stored one is at %d",
                position,
                stored);
    }

    private long storedPosition() {
        return store.current().map(SnapshotInfo::position).orElse(0L);
    }

    private void install(Incoming transfer) {
        SnapshotInfo snapshot = transfer.snapshot;
        boolean done =
                Attempt.run(
                        () -> {
                            if (stateMachine.lastApplied() < snapshot.position()) {
                                restoring.during(
                                        "restores a snapshot",
                                        () -> {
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
     * Repeats the install later if it only lacked disk space or file descriptors, and the state
     * machine has kept its old state. Any other failure stops the replica.
     */
    private void notInstalled(Incoming transfer, Throwable failure) {
        if (failure instanceof IOException && Shortage.of(failure).isPresent()) {
            ConsensusError why =
                    SnapshotTaker.errorOf("a peer's snapshot cannot be installed", failure);
            host.onLoop(() -> host.snapshotFailed(why, failure));
            lanes.loopAfter(REINSTALL_NANOS, () -> lanes.apply(() -> install(transfer)));
        } else {
            host.stateMachineFailed(why(transfer.snapshot, failure), failure);
        }
    }

    static ConsensusError why(SnapshotInfo snapshot, Throwable failure) {
        return failure instanceof IOException
                ? new ConsensusError.StorageFailed(
                        "the snapshot at "
                                + snapshot.position()
                                + " cannot be restored: "
                                + failure.getMessage())
                : new ConsensusError.ApplyFailed(
                        snapshot.position(), "a snapshot cannot be restored: " + failure);
    }

    /** Replaces the state machine's state with the snapshot's. */
    static void restore(StateMachine stateMachine, SnapshotStore store, SnapshotInfo snapshot)
            throws IOException {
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
        if (incoming != aborted) {
            return;
        }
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
                && !transfer.complete
                && transfer.from.equals(from)
                && transfer.snapshot.position() == position) {
            end(transfer);
        }
    }

    private void end(Incoming ended) {
        incoming = null;
        Draft draft = ended.draft;
        if (draft != null) {
            lanes.background(() -> SnapshotFetcher.closeDraft(draft));
        }
    }

    void onTick() {
        Incoming transfer = incoming;
        if (transfer == null) {
            return;
        }
        long now = lanes.nanoTime();
        if (transfer.paused && !transfer.complete) {
            timer.onProgress(now);
            fetch(transfer);
        }
        if (awaitsDisk(transfer)) {
            if (now - transfer.reportedNanos > TransferTimer.RETRY_NANOS) {
                request(transfer, transfer.snapshot.size());
            }
        } else if (timer.isTimedOut(now)) {
            timer.onTimedOut();
            abort(transfer, "its sender does not respond");
        } else if (transfer.hasGap) {
            retryIfLate(transfer);
        }
    }

    /** Closes an incomplete transfer. Call it after the lanes are closed. */
    void close() {
        Incoming transfer = incoming;
        incoming = null;
        if (transfer != null && transfer.draft != null) {
            SnapshotFetcher.closeDraft(transfer.draft);
        }
    }
}
