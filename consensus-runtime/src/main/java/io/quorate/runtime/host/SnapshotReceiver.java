package io.quorate.runtime.host;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import io.quorate.api.SnapshotStore.Draft;
import io.quorate.api.StateMachine;
import io.quorate.runtime.Invariant;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives a snapshot from a peer: fetches it window by window, writes it on the background lane,
 * makes it current, and puts it into the state machine on the apply lane.
 */
final class SnapshotReceiver {

    /** A request is repeated after this time without progress. */
    static final long RETRY_NANOS = 500_000_000L;

    /** A transfer ends after this time without a message from the other side. */
    static final long GIVE_UP_NANOS = 10_000_000_000L;

    /** Fetching pauses while more than this waits for the disk. */
    static final long UNWRITTEN_BYTES_MAX = 64 << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceiver.class);

    /** The services of the replica for the receiver. */
    interface Host {
        /** Runs {@code action} on the loop lane. */
        void onLoop(Runnable action);

        /** On the loop lane: store and state machine have this snapshot. */
        void snapshotInstalled(NodeId from, SnapshotInfo snapshot);

        /** On any lane: the state machine cannot load the current snapshot. */
        void stateMachineFailed(ConsensusError why);
    }

    private static final class Reception {
        private final NodeId from;
        private final SnapshotInfo snapshot;
        private @Nullable Draft draft;
        private boolean open;
        private boolean complete;
        private long expected;
        private long windowEnd;
        private long progressNanos;
        private long askedNanos;

        Reception(NodeId from, SnapshotInfo snapshot) {
            this.from = from;
            this.snapshot = snapshot;
        }
    }

    private final StateMachine stateMachine;
    private final SnapshotStore store;
    private final Lanes lanes;
    private final Outbox<?> outbox;
    private final Host host;
    private final AtomicLong unwrittenBytes = new AtomicLong();
    private @Nullable Reception reception;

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
    }

    /** The core accepts this snapshot. */
    void accept(NodeId from, SnapshotInfo snapshot) {
        Reception present = reception;
        if (present != null) {
            boolean same = present.from.equals(from) && present.snapshot.equals(snapshot);
            if (same || present.complete) {
                return;
            }
            end(present);
        }
        Reception started = new Reception(from, snapshot);
        started.progressNanos = lanes.nanoTime();
        reception = started;
        lanes.background(() -> open(started));
    }

    private void open(Reception opening) {
        tryToStore(
                opening,
                () -> {
                    Draft draft = store.receive(opening.snapshot);
                    long have = draft.size();
                    host.onLoop(() -> opened(opening, draft, have));
                });
    }

    private void tryToStore(Reception present, Attempt.Action action) {
        Attempt.run(
                action,
                failure -> host.onLoop(() -> giveUp(present, "it cannot be stored: " + failure)));
    }

    private void opened(Reception opened, Draft draft, long have) {
        opened.draft = draft;
        if (reception != opened) {
            lanes.background(() -> leave(draft));
            return;
        }
        Invariant.check(
                have <= opened.snapshot.size(),
                "the store has %d bytes of a snapshot of %d",
                have,
                opened.snapshot.size());
        opened.open = true;
        opened.expected = have;
        opened.windowEnd = have;
        proceed(opened);
    }

    void onChunk(NodeId from, HostMessages.Chunk chunk) {
        Reception present = reception;
        if (present == null
                || !present.open
                || present.complete
                || !present.from.equals(from)
                || present.snapshot.position() != chunk.position()
                || present.expected != chunk.offset()
                || chunk.offset() + chunk.bytes().size() > present.snapshot.size()) {
            return;
        }
        present.expected += chunk.bytes().size();
        present.progressNanos = lanes.nanoTime();
        unwrittenBytes.addAndGet(chunk.bytes().size());
        lanes.background(() -> write(present, chunk));
        if (present.expected >= present.windowEnd) {
            proceed(present);
        }
    }

    private void proceed(Reception present) {
        if (present.expected == present.snapshot.size()) {
            present.complete = true;
            lanes.background(() -> publish(present));
        } else {
            fetch(present);
        }
    }

    private void fetch(Reception present) {
        if (unwrittenBytes.get() > UNWRITTEN_BYTES_MAX) {
            // A later tick asks again.
            return;
        }
        present.windowEnd =
                Math.min(present.snapshot.size(), present.expected + SnapshotSender.WINDOW_BYTES);
        present.askedNanos = lanes.nanoTime();
        HostMessages.Fetch fetch =
                new HostMessages.Fetch(present.snapshot.position(), present.expected);
        outbox.send(Channel.BULK, present.from, HostMessages.FETCH, HostMessages.fetch(fetch));
    }

    private void write(Reception present, HostMessages.Chunk chunk) {
        unwrittenBytes.addAndGet(-chunk.bytes().size());
        Draft draft = Objects.requireNonNull(present.draft);
        tryToStore(
                present,
                () -> {
                    Invariant.check(
                            draft.size() == chunk.offset(),
                            "bytes from %d on are written to a snapshot that has %d",
                            chunk.offset(),
                            draft.size());
                    chunk.bytes().writeTo(draft.out());
                });
    }

    private void publish(Reception present) {
        Draft draft = Objects.requireNonNull(present.draft);
        tryToStore(
                present,
                () -> {
                    makeCurrent(draft, present.snapshot.position());
                    lanes.apply(() -> install(present));
                });
    }

    /** The log may have been released up to a newer snapshot, so that one stays. */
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

    private void install(Reception present) {
        SnapshotInfo snapshot = present.snapshot;
        boolean done =
                Attempt.run(
                        () -> {
                            if (stateMachine.lastApplied() < snapshot.position()) {
                                restore(stateMachine, store, snapshot);
                            }
                        },
                        failure -> host.stateMachineFailed(why(snapshot, failure)));
        if (done) {
            host.onLoop(() -> installed(present));
        }
    }

    private static ConsensusError why(SnapshotInfo snapshot, Throwable failure) {
        return failure instanceof IOException
                ? new ConsensusError.StorageFailed(
                        "the snapshot at "
                                + snapshot.position()
                                + " cannot be restored: "
                                + failure.getMessage())
                : new ConsensusError.ApplyFailed(
                        snapshot.position(), "a snapshot cannot be restored: " + failure);
    }

    /** Replaces the state of the state machine by that of a snapshot. */
    static void restore(StateMachine stateMachine, SnapshotStore store, SnapshotInfo snapshot)
            throws IOException {
        try (InputStream in = store.open(snapshot)) {
            stateMachine.restore(snapshot.position(), in);
        }
        long restored = stateMachine.lastApplied();
        Invariant.check(
                restored == snapshot.position(),
                "the state machine has restored a snapshot at position %d, and says it is at %d",
                snapshot.position(),
                restored);
    }

    private void installed(Reception present) {
        if (reception == present) {
            reception = null;
        }
        host.snapshotInstalled(present.from, present.snapshot);
        outbox.send(
                Channel.BULK,
                present.from,
                HostMessages.RECEIVED,
                HostMessages.position(present.snapshot.position()));
    }

    private void giveUp(Reception given, String why) {
        if (reception != given) {
            return;
        }
        LOG.warn(
                "the snapshot at position {} from node {} is given up: {}",
                given.snapshot.position(),
                given.from,
                why);
        decline(given.from, given.snapshot.position());
        end(given);
    }

    /** Refuses the snapshot of a sender. */
    void decline(NodeId from, long position) {
        outbox.send(Channel.BULK, from, HostMessages.DECLINED, HostMessages.position(position));
    }

    private void end(Reception ended) {
        reception = null;
        Draft draft = ended.draft;
        if (draft != null) {
            lanes.background(() -> leave(draft));
        }
    }

    /** Keeps the bytes received so far for a later attempt, if the disk allows. */
    private static void leave(Draft draft) {
        try {
            draft.close();
        } catch (UncheckedIOException e) {
            LOG.warn("the received part of a snapshot cannot be kept: {}", e.getMessage());
        }
    }

    void onTick() {
        Reception present = reception;
        if (present == null || !present.open || present.complete) {
            return;
        }
        long now = lanes.nanoTime();
        if (now - present.progressNanos > GIVE_UP_NANOS) {
            boolean isWriting = unwrittenBytes.get() > 0;
            giveUp(present, isWriting ? "this node's disk is busy" : "its sender is silent");
        } else if (now - Math.max(present.progressNanos, present.askedNanos) > RETRY_NANOS) {
            fetch(present);
        }
    }

    /** After the lanes ended. */
    void close() {
        Reception present = reception;
        reception = null;
        if (present != null && present.draft != null) {
            leave(present.draft);
        }
    }
}
