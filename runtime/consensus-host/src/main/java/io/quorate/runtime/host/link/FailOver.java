package io.quorate.runtime.host.link;

import io.quorate.api.EngineContext;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Input;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.loop.Loop;
import io.quorate.support.QuorumRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Replaces a leader whose connections have closed, without waiting for the election timeout. The remaining voters
 * campaign in turns, in an order that each computes alike, so that they do not compete. Each tells the others when it
 * has lost the leader, and the turns then begin anew, since it has refused until then. If a few rounds elect nobody,
 * the core's own timeout takes over. Used on the loop lane.
 *
 * @param <M> the core's messages
 */
public final class FailOver<M> {

    private static final int ROUNDS = 4;

    /** The length of a turn beyond its two round trips. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

    private final EngineContext context;
    private final ProtocolCore<M> core;
    private final Loop<M> loop;
    private final LivenessProbes<M> probes;
    private final long tickNanos;
    private final int promiseTicks;

    private long epoch;
    private int candidates;
    private int place;
    private int round = ROUNDS;
    private long turnTicks;
    private long promisedTicks;
    private long untilTurnTicks;

    /** @param promiseTicks how long a follower's lease promise lasts; 0 without leases */
    public FailOver(
            EngineContext context,
            ProtocolCore<M> core,
            Loop<M> loop,
            LivenessProbes<M> probes,
            long tickNanos,
            int promiseTicks) {
        this.context = context;
        this.core = core;
        this.loop = loop;
        this.probes = probes;
        this.tickNanos = tickNanos;
        this.promiseTicks = promiseTicks;
    }

    public void onPeerDown(NodeId peer) {
        CoreStatus status = core.status();
        if (!status.leader().equals(Optional.of(peer))) {
            return;
        }
        loop.step(new Input.LeaderDown<>());
        List<NodeId> order = order(status.membership().voters(), peer);
        place = order.indexOf(context.self());
        if (place >= 0) {
            epoch = status.epoch();
            candidates = order.size();
            promisedTicks = promiseTicks == 0 ? 0 : promiseTicks + 1;
            order.remove(place);
            turnTicks = turnTicks(status.membership().voters(), order);
            order.forEach(voter -> probes.announce(voter, epoch));
            beginTurns();
        }
    }

    /** Called when another voter has lost the leader of this node's epoch. */
    public void onAnnouncement() {
        if (round < ROUNDS) {
            beginTurns();
        }
    }

    private void beginTurns() {
        round = 0;
        untilTurnTicks = promisedTicks + place * turnTicks;
        if (untilTurnTicks == 0) {
            takeTurn();
        }
    }

    /**
     * The groups of a node begin with different voters, and with the one that the node prefers for a sleeping group.
     */
    private List<NodeId> order(List<NodeId> voters, NodeId down) {
        List<NodeId> order = new ArrayList<>(voters);
        order.remove(down);
        int usual = order.indexOf(voters.get(context.group() % voters.size()));
        Collections.rotate(order, -(usual >= 0 ? usual : context.group() / voters.size()));
        return order;
    }

    /** A turn lasts for an election among the nearest voters, since none needs more. */
    private long turnTicks(List<NodeId> voters, List<NodeId> others) {
        QuorumRule rule = QuorumRule.orMajority(core.quorum(), voters);
        Set<NodeId> near = new HashSet<>(Set.of(context.self()));
        long roundTripNanos = 0;
        List<PeerLink> links = context.transport().links().stream()
                .filter(link -> link.connected() && others.contains(link.peer()))
                .sorted(Comparator.comparingLong(PeerLink::roundTripNanos))
                .toList();
        for (PeerLink link : links) {
            if (!rule.canElect(near)) {
                near.add(link.peer());
                roundTripNanos = link.roundTripNanos();
            }
        }
        long followedNanos = Math.min(roundTripNanos / tickNanos * tickNanos, loop.roundTripNanos());
        return (TURN_NANOS + 2 * followedNanos + tickNanos - 1) / tickNanos;
    }

    /** Called before the core gets a tick. */
    public void onTick() {
        promisedTicks = Math.max(0, promisedTicks - 1);
        if (round < ROUNDS && --untilTurnTicks <= 0) {
            takeTurn();
        }
    }

    private void takeTurn() {
        CoreStatus status = core.status();
        if (status.epoch() != epoch || status.leader().isPresent()) {
            round = ROUNDS;
        } else {
            untilTurnTicks = candidates * turnTicks;
            loop.step(new Input.Campaign<>(round++));
        }
    }

    /** See {@link ProtocolCore#quietTicks}. */
    public long quietTicks() {
        return round == ROUNDS ? Long.MAX_VALUE : Math.max(0, untilTurnTicks - 1);
    }
}
