package io.quorate.runtime.host.apply;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.Invariant;

/** A proposal from a client of this node that has no outcome yet. It completes exactly once. */
public abstract class PendingProposal {

    private final long deadlineNanos;

    /** The request ID. Like {@link #position} and {@link #epoch}, it is set on the loop lane. */
    private long id;

    private long position;
    private long epoch;

    public PendingProposal(long deadlineNanos) {
        this.deadlineNanos = deadlineNanos;
    }

    /** Sets the request ID. Allowed only once: a command that reaches the core twice may be applied twice. */
    public void identify(long newId) {
        Invariant.check(id == 0, "proposal %d is proposed again as %d", id, newId);
        id = newId;
    }

    public long id() {
        return id;
    }

    public void assign(long toPosition, long inEpoch) {
        Invariant.check(
                position == 0, "proposal %d has position %d, and is assigned position %d", id, position, toPosition);
        position = toPosition;
        epoch = inEpoch;
    }

    public long position() {
        return position;
    }

    public long epoch() {
        return epoch;
    }

    public long deadlineNanos() {
        return deadlineNanos;
    }

    public boolean isLate(long nowNanos) {
        return deadlineNanos - nowNanos <= 0;
    }

    /** Completes the proposal, unless it is already complete. May be called on any thread. */
    public abstract void end(ProposalResult result);

    /** Completes the proposal with the result from this node's state machine. */
    public void decided(Decision decision, Bytes result) {
        Invariant.check(
                decision.position() == position && decision.epoch() == epoch,
                "a proposal for position %d in epoch %d is completed from position %d in epoch %d",
                position,
                epoch,
                decision.position(),
                decision.epoch());
        end(new ProposalResult.Decided(position, epoch, result));
    }

    /** Fails a proposal that had no effect. */
    public void refuse(ConsensusError why) {
        Invariant.check(position == 0, "proposal %d is refused, and was assigned position %d", id, position);
        end(new ProposalResult.Refused(why));
    }

    /** Fails a proposal that may have taken effect, or may still do so. */
    public void endAsUnknown(ConsensusError why) {
        end(new ProposalResult.Unknown(why));
    }

    /**
     * Fails a proposal whose position an installed snapshot covers, so that its result is not available on this node.
     */
    public void endWithoutResult() {
        endAsUnknown(new ConsensusError.LeadershipLost("its result is in a snapshot that came from another node"));
    }
}
