package io.quorate.runtime.host.request;

import io.quorate.api.ConsensusError;
import io.quorate.runtime.Invariant;
import io.quorate.runtime.host.apply.PendingProposal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The proposals of this node that have no outcome yet.
 *
 * <p>A proposal is <em>waiting</em> until the core assigns it a position; so far it has no effect, and may be refused.
 * It is then <em>assigned</em>, and any failure makes its outcome unknown. When its position is decided in the same
 * epoch, it is <em>decided</em>, and waits for the state machine.
 *
 * <p>Invariant: waiting proposals are ordered by ID, the others by position.
 */
final class ProposalTable {

    private final Duration timeout;
    private final ArrayDeque<PendingProposal> waiting = new ArrayDeque<>();
    private final ArrayDeque<PendingProposal> assigned = new ArrayDeque<>();
    private final ArrayDeque<PendingProposal> decided = new ArrayDeque<>();

    private long lastId;

    ProposalTable(Duration timeout) {
        this.timeout = timeout;
    }

    /** @param id greater than all earlier IDs */
    void add(long id, PendingProposal proposal) {
        Invariant.check(id > lastId, "proposal %d comes after proposal %d", id, lastId);
        lastId = id;
        proposal.identify(id);
        waiting.addLast(proposal);
    }

    boolean isEmpty() {
        return waiting.isEmpty() && assigned.isEmpty() && decided.isEmpty();
    }

    /**
     * Records the position that the protocol core assigned to a proposal, unless the proposal has timed out. Proposals
     * that were earlier assigned this position or a higher one fail with an unknown outcome.
     */
    void assign(long id, long position, long epoch) {
        Invariant.check(id <= lastId, "proposal %d is assigned a position, but %d is the newest one", id, lastId);
        while (!assigned.isEmpty() && assigned.getLast().position() >= position) {
            lose(assigned.removeLast(), "its position was given to another command");
        }
        PendingProposal proposal = takeWaiting(id);
        if (proposal != null) {
            proposal.assign(position, epoch);
            assigned.addLast(proposal);
        }
    }

    private @Nullable PendingProposal takeWaiting(long id) {
        Iterator<PendingProposal> proposals = waiting.iterator();
        while (proposals.hasNext()) {
            PendingProposal proposal = proposals.next();
            if (proposal.id() == id) {
                proposals.remove();
                return proposal;
            }
            if (proposal.id() > id) {
                return null;
            }
        }
        return null;
    }

    /**
     * Records that a position is decided. Called in position order.
     *
     * @return this node's proposal that was decided at the position; null if there is none
     */
    @Nullable
    PendingProposal decide(long position, long epoch) {
        while (!assigned.isEmpty() && assigned.getFirst().position() < position) {
            lose(assigned.removeFirst(), "its position was decided for another command");
        }
        if (assigned.isEmpty() || assigned.getFirst().position() > position) {
            return null;
        }
        PendingProposal proposal = assigned.removeFirst();
        if (proposal.epoch() != epoch) {
            lose(proposal, "position " + position + " was decided in another epoch");
            return null;
        }
        decided.addLast(proposal);
        return proposal;
    }

    /** Forgets the proposals up to {@code position}, whose results the state machine has reported. */
    void applied(long position) {
        while (!decided.isEmpty() && decided.getFirst().position() <= position) {
            decided.removeFirst();
        }
    }

    /**
     * Fails the decided proposals up to {@code position}, because an installed snapshot covers them and provides no
     * results.
     */
    void supersede(long position) {
        while (!decided.isEmpty() && decided.getFirst().position() <= position) {
            decided.removeFirst().endWithoutResult();
        }
    }

    private static void lose(PendingProposal proposal, String reason) {
        proposal.endAsUnknown(new ConsensusError.LeadershipLost(reason));
    }

    /** Refuses a waiting proposal. Does nothing if the proposal is not waiting. */
    void refuse(long id, ConsensusError why) {
        PendingProposal proposal = takeWaiting(id);
        if (proposal != null) {
            proposal.refuse(why);
        }
    }

    /** Fails all assigned but undecided proposals with an unknown outcome. */
    void abandon(ConsensusError why) {
        List<PendingProposal> open = new ArrayList<>(assigned);
        assigned.clear();
        open.forEach(proposal -> proposal.endAsUnknown(why));
    }

    /** Fails the proposals whose deadline has passed. */
    void expire(long nowNanos) {
        ConsensusError why = new ConsensusError.Timeout(timeout);
        expire(waiting, nowNanos, why);
        expire(assigned, nowNanos, why);
        for (PendingProposal proposal : decided) {
            if (!proposal.isLate(nowNanos)) {
                break;
            }
            proposal.endAsUnknown(why);
        }
    }

    /**
     * Fails the proposals that are past their deadline, and reports their outcome as unknown. The outcome is unknown
     * even if a proposal has no position yet: the protocol core has received it, and may still propose it.
     */
    private static void expire(ArrayDeque<PendingProposal> queue, long nowNanos, ConsensusError why) {
        while (!queue.isEmpty() && queue.getFirst().isLate(nowNanos)) {
            queue.removeFirst().endAsUnknown(why);
        }
    }

    /** Fails all proposals: waiting ones as refused, the others with an unknown outcome. */
    void close(ConsensusError refusal, ConsensusError openOutcome) {
        abandon(openOutcome);
        decided.forEach(proposal -> proposal.endAsUnknown(openOutcome));
        decided.clear();
        List<PendingProposal> withoutEffect = new ArrayList<>(waiting);
        waiting.clear();
        withoutEffect.forEach(proposal -> proposal.refuse(refusal));
    }
}
