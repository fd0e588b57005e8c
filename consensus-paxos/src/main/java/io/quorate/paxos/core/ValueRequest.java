package io.quorate.paxos.core;

import io.quorate.api.NodeId;
import java.util.ArrayDeque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A request for values, whose reply may be large. While it is late, the peer gets probes: requests for no values. A
 * peer replies in order, so the empty reply to a probe shows that the values will not come. A timeout alone repeats the
 * request only at another peer.
 */
final class ValueRequest {

    /** What the owner of the request does after a tick. */
    enum Step {
        WAIT,
        PROBE,
        GIVE_UP
    }

    /** The wait for the first probe, beyond two round trips. */
    private static final int PROBE_TICKS = 3;

    /**
     * For how many election timeouts a peer may be silent if it has just spoken, and so is likely to be sending a large
     * reply.
     */
    static final int BUSY_PEER_TIMEOUTS = 8;

    private static final int BACKOFF_MAX = 16;

    /** After this many election timeouts, even a peer that is alive is given up. */
    private static final int WAIT_TIMEOUTS_MAX = 60;

    private final NodeState node;
    private @Nullable NodeId peer;
    private boolean isOpen;
    private long waitedTicks;
    private long silentTicks;
    private int silenceTimeouts;

    /** The probes of the open request. */
    private int probes;

    /** The probes of earlier requests whose replies are still to come. */
    private int earlierProbes;

    /** When the probes were sent whose replies may still come, oldest first. */
    private final ArrayDeque<Long> probeTicks = new ArrayDeque<>();

    /** Whether {@link #earlierProbes} sums up several requests, and so may be large. */
    private boolean isCarried;

    /** The probes of the open request that were sent out of turn, and lengthen no wait. */
    private int extraProbes;

    private boolean isExtraProbeDue;

    /**
     * Lengthens the silence that a peer is allowed. It doubles whenever one is given up, since the reply may just be
     * slow.
     */
    private int backoff = 1;

    ValueRequest(NodeState node) {
        this.node = node;
    }

    /** The peer of the open request, if there is one. */
    Optional<NodeId> peer() {
        return Optional.ofNullable(isOpen ? peer : null);
    }

    /** @param silenceTimeouts for how many election timeouts that peer may be silent, before any back-off */
    void onSent(NodeId to, int silenceTimeouts) {
        this.silenceTimeouts = silenceTimeouts;
        earlierProbes = to.equals(peer) ? earlierProbes : 0;
        peer = to;
        isOpen = true;
        waitedTicks = 0;
        silentTicks = 0;
        probes = 0;
        extraProbes = 0;
    }

    /** Records a sign of life, which shows that the reply may only be waiting in a queue. */
    void onAlive(NodeId from) {
        if (from.equals(peer)) {
            silentTicks = 0;
        }
    }

    Step onTick() {
        waitedTicks++;
        if (++silentTicks > (long) backoff * silenceTimeouts * node.contactTicks()
                || waitedTicks > (long) WAIT_TIMEOUTS_MAX * node.contactTicks()) {
            backoff = Math.min(BACKOFF_MAX, 2 * backoff);
            close(0);
            return Step.GIVE_UP;
        }
        if (waitedTicks >= (PROBE_TICKS + 2L * node.clock().roundTripTicks()) << probes) {
            probes++;
        } else if (isExtraProbeDue) {
            extraProbes++;
        } else {
            return Step.WAIT;
        }
        isExtraProbeDue = false;
        probeTicks.addLast(node.clock().now());
        return Step.PROBE;
    }

    /**
     * Ends the request, since values have come.
     *
     * @param areOthersOpen whether the peer has further requests, behind which the replies to earlier probes may still
     *     wait
     * @param sentTick when the answered request was sent. The peer has answered or dropped all probes up to then; it
     *     drops them while it reads its disk
     */
    void onAnswer(boolean areOthersOpen, long sentTick) {
        if (areOthersOpen) {
            probeTicks.removeIf(tick -> tick <= sentTick);
            probes = Math.min(probes + extraProbes + earlierProbes, probeTicks.size());
            extraProbes = 0;
        }
        end();
        isCarried = areOthersOpen;
    }

    /** Ends the request, whose values have come or are no longer needed. */
    void end() {
        if (isOpen) {
            backoff = waitedTicks < node.contactTicks() ? 1 : backoff;
            close(probes + extraProbes);
        }
    }

    /**
     * Handles a reply without values, and returns whether it ends the request: the peer lacks them, or they were lost.
     */
    boolean onEmptyReply(NodeId from) {
        if (!from.equals(peer)) {
            return false;
        }
        if (earlierProbes > 0) {
            earlierProbes--;
            // The earlier probes may be lost. At ever longer waits, it would take too long to count
            // them off, so each reply to an overdue request leads to the next probe.
            isExtraProbeDue = isCarried && isOpen && waitedTicks > node.contactTicks();
            return false;
        }
        boolean wasOpen = isOpen;
        close(0);
        return wasOpen;
    }

    private void close(int unanswered) {
        isOpen = false;
        earlierProbes = unanswered;
        probes = 0;
        extraProbes = 0;
        isExtraProbeDue = false;
        isCarried = false;
        while (probeTicks.size() > unanswered) {
            probeTicks.removeFirst();
        }
    }
}
