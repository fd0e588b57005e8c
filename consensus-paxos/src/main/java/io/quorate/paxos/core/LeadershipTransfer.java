package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.LeadNow;
import io.quorate.runtime.Effects;
import io.quorate.runtime.core.Priority;
import io.quorate.runtime.core.TakeoverPause;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of a leadership transfer. While it is in progress, the leader assigns no slots to new proposals. It
 * sends {@link LeadNow} to the target once all proposals are chosen, so that no client gets an unknown outcome.
 */
final class LeadershipTransfer {

    /** @param id the ID of the request; null for an automatic transfer */
    private record Running(@Nullable Long id, NodeId target, long deadline) {}

    private final NodeState node;
    private final Duration timeout;
    private final long timeoutTicks;
    private final TakeoverPause pause;
    private @Nullable Running running;
    private boolean sentLeadNow;

    LeadershipTransfer(NodeState node, Duration tick) {
        this.node = node;
        this.pause = new TakeoverPause(node.config().electionTicks());
        this.timeoutTicks = 2L * node.config().electionTicks();
        this.timeout = tick.multipliedBy(timeoutTicks);
    }

    boolean isRunning() {
        return running != null;
    }

    TakeoverPause pause() {
        return pause;
    }

    /** Called on the target when it accepts a {@link LeadNow}. */
    void accepted(NodeId from, boolean requested) {
        pause.onReceived(from, requested, node.clock().now());
    }

    /** Starts a requested transfer to {@code target}, or refuses the request. */
    void request(long id, NodeId target, Leadership leading, Effects<PaxosMessage> effects) {
        if (target.equals(node.self())) {
            effects.complete(id);
        } else if (!leading.configuration().isVoter(target)) {
            effects.refuse(id, new ConsensusError.Invalid("node " + target + " does not vote"));
        } else if (leading.peers().neverLeads(target)) {
            effects.refuse(id, Priority.neverLeads(target));
        } else if (running != null && running.id() != null) {
            effects.refuse(id, new ConsensusError.Overloaded("transfers of leadership", 1));
        } else {
            leading.endLeases(effects);
            running = new Running(
                    id,
                    target,
                    node.clock().now() + timeoutTicks + 3L * node.clock().roundTripTicks());
            sentLeadNow = false;
        }
    }

    /** Starts a transfer that nobody has requested. */
    void begin(NodeId target) {
        check(running == null, "every request is answered: a transfer would be forgotten");
        running = new Running(
                null,
                target,
                node.clock().now() + node.contactTicks() + 2L * node.clock().roundTripTicks());
        sentLeadNow = false;
    }

    /**
     * Sends {@link LeadNow} to the target, unless it was sent already. Called once all proposals are chosen and this
     * leader's lease has ended. The message follows the target's backlog, so that the target does not begin to lead
     * without those values.
     */
    void proposalsAreChosen(Leadership leading, Effects<PaxosMessage> effects) {
        long ballot = leading.ballot();
        long since = leading.leasedSince();
        check(since < 0, "leases are kept: one of tick %d in ballot %d is not over", since, ballot);
        if (!sentLeadNow && running != null && !leading.peers().hasBacklog(running.target())) {
            sentLeadNow = true;
            resendLeadNow(ballot, effects);
        }
    }

    /** Resends {@link LeadNow}, if it was sent before. */
    void resendLeadNow(long ballot, Effects<PaxosMessage> effects) {
        if (running != null && sentLeadNow) {
            effects.send(running.target(), new LeadNow(ballot, running.id() != null));
        }
    }

    /** Aborts the transfer if its target has reported that it never leads. */
    void declined(NodeId by, Effects<PaxosMessage> effects) {
        if (running != null && running.target().equals(by)) {
            if (running.id() != null) {
                effects.refuse(running.id(), Priority.neverLeads(by));
            }
            running = null;
        }
    }

    void onTick(Effects<PaxosMessage> effects) {
        if (running != null && node.clock().now() >= running.deadline()) {
            if (running.id() != null) {
                effects.giveUp(running.id(), new ConsensusError.Timeout(timeout));
            }
            running = null;
        }
    }

    /** Called when the known leader changes. Completes the transfer if any node leads now. */
    void leaderIs(Optional<NodeId> leader, String why, Effects<PaxosMessage> effects) {
        leader.ifPresent(known -> pause.onLeader(known.equals(node.self())));
        if (running == null || leader.isEmpty()) {
            return;
        }
        Long id = running.id();
        if (id != null && leader.get().equals(running.target())) {
            pause.onGivenAway(node.clock().now());
            effects.complete(id);
        } else if (id != null) {
            effects.giveUp(id, new ConsensusError.LeadershipLost(why));
        } else if (node.acceptor().isDiskStalled()) {
            pause.onGivenAway(node.clock().now());
        }
        running = null;
    }
}
