package io.quorate.raft.core;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.TakeoverPause;
import org.jspecify.annotations.Nullable;

/**
 * Completes the request for a {@link LeadershipTransfer} after this node has stopped leading. The transfer has
 * succeeded if the next leader is its target.
 */
final class TransferOutcome {

    private final TakeoverPause pause;
    private LeadershipTransfer.@Nullable Request awaited;

    TransferOutcome(TakeoverPause pause) {
        this.pause = pause;
    }

    /** Keeps the request until the next leader is known. Called when this node stops leading during the transfer. */
    void await(LeadershipTransfer.Request request) {
        awaited = request;
    }

    boolean isAwaited() {
        return awaited != null;
    }

    void onTick(long now, Effects<RaftMessage> effects) {
        LeadershipTransfer.Request late = awaited;
        if (late != null && late.deadlineTick() <= now) {
            awaited = null;
            effects.giveUp(late.id(), new ConsensusError.LeadershipLost("no leader is known after the transfer"));
        }
    }

    /** Completes the pending request for a leadership transfer, once the new leader is known. */
    void onLeader(NodeId leader, long now, Effects<RaftMessage> effects) {
        LeadershipTransfer.Request open = awaited;
        if (open == null) {
            return;
        }
        awaited = null;
        if (open.target().equals(leader)) {
            pause.onGivenAway(now);
            effects.complete(open.id());
        } else {
            effects.giveUp(open.id(), new ConsensusError.LeadershipLost("node " + leader + " leads"));
        }
    }
}
