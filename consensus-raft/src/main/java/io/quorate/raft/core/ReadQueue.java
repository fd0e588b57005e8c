package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.util.ArrayDeque;
import java.util.Optional;

/**
 * The reads that wait for a majority to confirm that this node still led when they arrived (ReadIndex, §6.4 of the
 * dissertation). Each read waits for a round of messages that were all sent after its arrival. Sequence numbers are
 * unique within a term, so no old reply can confirm a newer read.
 */
final class ReadQueue {

    /**
     * A read that has its read index, and waits for confirmation.
     *
     * @param index the read index: the entry that must be applied before the read
     * @param round a majority must acknowledge a message with this or a higher sequence number
     */
    private record Read(Origin origin, long index, long round, long deadlineTick) {}

    /**
     * The origin of a read.
     *
     * @param node a follower; empty if it is this node itself
     */
    private record Origin(Optional<NodeId> node, long bootCount, long id) {}

    private final RaftNode node;
    private final ArrayDeque<Origin> unassigned = new ArrayDeque<>();
    private final ArrayDeque<Read> waiting = new ArrayDeque<>();

    ReadQueue(RaftNode node) {
        this.node = node;
    }

    void addOwn(long id) {
        unassigned.addLast(new Origin(Optional.empty(), node.bootCount(), id));
    }

    void addOf(NodeId node, long bootCount, long id) {
        unassigned.addLast(new Origin(Optional.of(node), bootCount, id));
    }

    boolean isEmpty() {
        return unassigned.isEmpty() && waiting.isEmpty();
    }

    /** Whether any read still waits for {@link #startRound} to assign its read index. */
    boolean hasUnasked() {
        return !unassigned.isEmpty();
    }

    /**
     * Gives the reads that have arrived since the last call {@code index} as their read index, and makes them wait
     * until a majority acknowledges heartbeat round {@code round}.
     */
    void startRound(long index, long round) {
        long term = node.log().term(index);
        check(term == node.term(), "reads of a new leader at %d of term %d", index, term);
        long deadline = node.now() + 2L * node.timeoutTicks();
        while (!unassigned.isEmpty()) {
            waiting.addLast(new Read(unassigned.removeFirst(), index, round, deadline));
        }
    }

    /**
     * Releases the reads that wait for a heartbeat round up to {@code round}. A majority has acknowledged that round,
     * and so confirmed this node's leadership. A read whose index is not committed yet goes on waiting.
     *
     * @return whether any read was released
     */
    boolean confirmed(long round, Effects<RaftMessage> effects) {
        int before = waiting.size();
        while (!waiting.isEmpty()
                && waiting.getFirst().round() <= round
                && waiting.getFirst().index() <= node.commitIndex()) {
            Read read = waiting.removeFirst();
            finish(read.origin(), true, read.index(), effects);
        }
        return waiting.size() < before;
    }

    void expire(Effects<RaftMessage> effects) {
        while (!waiting.isEmpty() && waiting.getFirst().deadlineTick() <= node.now()) {
            finish(waiting.removeFirst().origin(), false, 0, effects);
        }
    }

    void refuseAll(Effects<RaftMessage> effects) {
        unassigned.forEach(origin -> finish(origin, false, 0, effects));
        waiting.forEach(read -> finish(read.origin(), false, 0, effects));
        unassigned.clear();
        waiting.clear();
    }

    private void finish(Origin origin, boolean confirmed, long index, Effects<RaftMessage> effects) {
        if (origin.node().isPresent()) {
            new RaftMessage.ReadIndexReply(node.term(), origin.bootCount(), origin.id(), confirmed, index)
                    .sendTo(origin.node().get(), effects);
        } else if (confirmed) {
            effects.releaseRead(origin.id(), index);
        } else {
            effects.refuse(origin.id(), new ConsensusError.NotLeader(Optional.empty()));
        }
    }
}
