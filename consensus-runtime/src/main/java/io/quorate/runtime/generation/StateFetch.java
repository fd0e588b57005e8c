package io.quorate.runtime.generation;

import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.util.function.BiConsumer;

/** The reception of a snapshot with which this node joins a later generation. */
final class StateFetch {

    private static final long REPEAT_NANOS = 300_000_000L;
    private static final long GIVE_UP_NANOS = 5_000_000_000L;

    final Generation generation;
    private final NodeId from;
    private final SnapshotInfo snapshot;
    private final SnapshotStore.Draft draft;
    private long progressNanos;
    private long askedNanos;

    StateFetch(
            NodeId from,
            Generation generation,
            SnapshotInfo snapshot,
            SnapshotStore store,
            long nowNanos)
            throws IOException {
        this.from = from;
        this.generation = generation;
        this.snapshot = snapshot;
        this.draft = store.receive(snapshot);
        this.progressNanos = nowNanos;
        this.askedNanos = nowNanos - REPEAT_NANOS;
    }

    boolean isComplete() {
        return draft.size() == snapshot.size();
    }

    /** Asks for the next piece, unless the answer to the last request may be on its way. */
    void ask(long nowNanos, BiConsumer<NodeId, ControlMessage> send) {
        if (nowNanos - askedNanos >= REPEAT_NANOS) {
            askedNanos = nowNanos;
            send.accept(from, new ControlMessage.Fetch(snapshot.position(), draft.size()));
        }
    }

    /**
     * Takes a piece.
     *
     * @return whether it was the one that was asked for
     */
    boolean take(NodeId sender, ControlMessage.Chunk piece, long nowNanos) throws IOException {
        boolean isNext =
                sender.equals(from)
                        && piece.position() == snapshot.position()
                        && piece.offset() == draft.size()
                        && !piece.bytes().isEmpty()
                        && piece.offset() + piece.bytes().size() <= snapshot.size();
        if (isNext) {
            piece.bytes().writeTo(draft.out());
            progressNanos = nowNanos;
            askedNanos = nowNanos - REPEAT_NANOS;
        }
        return isNext;
    }

    /** Whether the sender no longer has that snapshot. */
    boolean isOver(NodeId sender, ControlMessage.Chunk piece) {
        return sender.equals(from)
                && piece.position() == snapshot.position()
                && piece.offset() == draft.size()
                && piece.bytes().isEmpty();
    }

    boolean isStuck(long nowNanos) {
        return nowNanos - progressNanos > GIVE_UP_NANOS;
    }

    /** Makes it the current snapshot of its generation, once it is complete. */
    void publish() throws IOException {
        try (draft) {
            draft.publish();
        }
    }

    /** Keeps what was received for a later attempt. */
    void close() {
        draft.close();
    }
}
