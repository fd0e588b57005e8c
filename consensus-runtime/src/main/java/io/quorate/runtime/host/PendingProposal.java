package io.quorate.runtime.host;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Decision;
import io.quorate.api.ProposalResult;
import io.quorate.runtime.Invariant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntConsumer;

/**
 * A proposal from a client of this node that has no outcome yet. It completes exactly once, which
 * frees its share of the proposal limits and completes the client's future.
 */
final class PendingProposal {

    private final int commandBytes;
    private final long deadlineNanos;
    private final IntConsumer releaseCapacity;
    private final CompletableFuture<ProposalResult> outcome = new CompletableFuture<>();
    private boolean ended;

    /** This field and the following ones are set on the loop lane. */
    private long id;

    private long position;
    private long epoch;

    /**
     * @param releaseCapacity receives the size of the command when the proposal completes
     */
    PendingProposal(int commandBytes, long deadlineNanos, IntConsumer releaseCapacity) {
        this.commandBytes = commandBytes;
        this.deadlineNanos = deadlineNanos;
        this.releaseCapacity = releaseCapacity;
    }

    CompletionStage<ProposalResult> outcome() {
        return outcome;
    }

    /**
     * Sets the request ID. Allowed only once: a command that reaches the core twice may be applied
     * twice.
     */
    void identify(long newId) {
        Invariant.check(id == 0, "proposal %d is proposed again as %d", id, newId);
        id = newId;
    }

    long id() {
        return id;
    }

    void assign(long toPosition, long inEpoch) {
        Invariant.check(
                position == 0,
                "proposal %d has position %d, and is assigned position %d",
                id,
                position,
                toPosition);
        position = toPosition;
        epoch = inEpoch;
    }

    long position() {
        return position;
    }

    long epoch() {
        return epoch;
    }

    boolean isLate(long nowNanos) {
        return deadlineNanos - nowNanos <= 0;
    }

    /** Completes the proposal, unless it is already complete. May be called on any thread. */
    private void end(ProposalResult result) {
        if (endsNow()) {
            releaseCapacity.accept(commandBytes);
            outcome.complete(result);
        }
    }

    private synchronized boolean endsNow() {
        boolean now = !ended;
        ended = true;
        return now;
    }

    /** Completes the proposal with the result from this node's state machine. */
    void decided(Decision decision, Bytes result) {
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
    void refuse(ConsensusError why) {
        Invariant.check(
                position == 0,
                "proposal %d is refused, and was assigned position %d",
                id,
                position);
        end(new ProposalResult.Refused(why));
    }

    /** Fails a proposal that may have taken effect, or may still do so. */
    void endAsUnknown(ConsensusError why) {
        end(new ProposalResult.Unknown(why));
    }

    /**
     * Fails a proposal whose position an installed snapshot covers, so that its result is not
     * available on this node.
     */
    void endWithoutResult() {
        endAsUnknown(
                new ConsensusError.LeadershipLost(
                        "its result is in a snapshot that came from another node"));
    }
}
