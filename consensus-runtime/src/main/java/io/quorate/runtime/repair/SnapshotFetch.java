package io.quorate.runtime.repair;

import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The reception of a peer's snapshot, piece by piece. It resumes after a restart. */
final class SnapshotFetch {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotFetch.class);
    private static final long REPEAT_NANOS = 500_000_000L;
    private static final long GIVE_UP_NANOS = 10_000_000_000L;

    private final RepairLink link;
    private final NodeId from;
    private final int log;
    private final SnapshotInfo snapshot;
    private final SnapshotStore.Draft draft;
    private long progressNanos;
    private long askedNanos;

    SnapshotFetch(RepairLink link, NodeId from, RepairPlan plan, SnapshotInfo snapshot)
            throws IOException {
        this.link = link;
        this.from = from;
        this.log = plan.log();
        this.snapshot = snapshot;
        this.draft = plan.snapshots().receive(snapshot);
        this.progressNanos = link.lanes().nanoTime();
        this.askedNanos = progressNanos - REPEAT_NANOS;
    }

    NodeId from() {
        return from;
    }

    void take(NodeId sender, RepairMessage.Chunk chunk) throws IOException {
        if (!sender.equals(from)
                || chunk.position() != snapshot.position()
                || chunk.offset() != draft.size()) {
            return;
        }
        if (chunk.bytes().isEmpty()) {
            throw new IOException("its sender no longer has it");
        }
        chunk.bytes().writeTo(draft.out());
        progressNanos = link.lanes().nanoTime();
        askedNanos = progressNanos - REPEAT_NANOS;
    }

    /** Asks for the next piece, or makes the whole snapshot current and returns true. */
    boolean advance() throws IOException {
        if (draft.size() >= snapshot.size()) {
            draft.publish();
            return true;
        }
        long now = link.lanes().nanoTime();
        if (now - progressNanos > GIVE_UP_NANOS) {
            throw new IOException("its sender does not respond");
        }
        if (now - askedNanos >= REPEAT_NANOS) {
            askedNanos = now;
            link.send(from, new RepairMessage.Fetch(log, snapshot.position(), draft.size()));
        }
        return false;
    }

    void close() {
        try {
            draft.close();
        } catch (UncheckedIOException e) {
            LOG.warn("the received part of a snapshot cannot be kept: {}", e.getMessage());
        }
    }

    @Override
    public String toString() {
        return "the snapshot at position " + snapshot.position() + " from node " + from;
    }
}
