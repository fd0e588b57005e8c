package io.quorate.runtime.host;

import io.quorate.api.EngineContext;
import io.quorate.api.NodeId;
import io.quorate.runtime.CoreStatus;
import io.quorate.runtime.Input;
import io.quorate.runtime.ProtocolCore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Replaces a leader whose connections have closed, without waiting for the election timeout. The
 * remaining voters campaign in turns, in an order that each computes alike, so that they do not
 * split the vote. If a few rounds elect nobody, the core's own timeout takes over. Used on the loop
 * lane.
 *
 * @param <M> the core's messages
 */
final class FailOver<M> {

    private static final int ROUNDS = 4;

    /** The length of a turn beyond its two round trips. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(30);

    private final EngineContext context;
    private final ProtocolCore<M> core;
    private final Loop<M> loop;
    private final long tickNanos;
    private final int promiseTicks;

    private long epoch;
    private int candidates;
    private int round = ROUNDS;
    private long untilTurnTicks;

    /**
     * @param promiseTicks how long a follower's lease promise lasts; 0 without leases
     */
    FailOver(
            EngineContext context,
            ProtocolCore<M> core,
            Loop<M> loop,
            long tickNanos,
            int promiseTicks) {
        this.context = context;
        this.core = core;
        this.loop = loop;
        this.tickNanos = tickNanos;
        this.promiseTicks = promiseTicks;
    }

    void onPeerDown(NodeId peer) {
        CoreStatus status = core.status();
        if (!status.leader().equals(Optional.of(peer))) {
            return;
        }
        loop.step(new Input.LeaderDown<>());
        int place = order(status.membership().voters(), peer).indexOf(context.self());
        if (place >= 0) {
            epoch = status.epoch();
            candidates = status.membership().voters().size() - 1;
            round = 0;
            untilTurnTicks = 1 + promiseTicks + place * turnTicks();
        }
    }

    /**
     * The groups of a node begin with different voters, and with the one that the node prefers for
     * a sleeping group.
     */
    private List<NodeId> order(List<NodeId> voters, NodeId down) {
        List<NodeId> order = new ArrayList<>(voters);
        order.remove(down);
        int usual = order.indexOf(voters.get(context.group() % voters.size()));
        Collections.rotate(order, -(usual >= 0 ? usual : context.group() / voters.size()));
        return order;
    }

    private long turnTicks() {
        return (TURN_NANOS + 2 * loop.roundTripNanos() + tickNanos - 1) / tickNanos;
    }

    /** Called before the core gets a tick. */
    void onTick() {
        if (round == ROUNDS || --untilTurnTicks > 0) {
            return;
        }
        CoreStatus status = core.status();
        if (status.epoch() != epoch || status.leader().isPresent()) {
            round = ROUNDS;
        } else {
            untilTurnTicks = candidates * turnTicks();
            loop.step(new Input.Campaign<>(round++));
        }
    }

    /** See {@link ProtocolCore#quietTicks}. */
    long quietTicks() {
        return round == ROUNDS ? Long.MAX_VALUE : Math.max(0, untilTurnTicks - 1);
    }
}
