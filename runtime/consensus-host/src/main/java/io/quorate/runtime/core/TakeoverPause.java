package io.quorate.runtime.core;

import io.quorate.api.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@linkplain Priority priorities} from undoing a leadership transfer that was requested by an operator or
 * because of a full disk. For 600 election timeouts, the former leader does not ask for leadership back, and the new
 * leader ignores such requests from every node except the former leader.
 *
 * <p>A restart ends the former leader's pause. So a node that hands over as it shuts down takes over again when it is
 * back.
 */
public final class TakeoverPause {

    private static final long TIMEOUTS = 600;

    private final long pauseTicks;
    private long givenAwayUntil;
    private long keptUntil;
    private @Nullable NodeId formerLeader;

    /** @param electionTicks the shortest election timeout */
    public TakeoverPause(int electionTicks) {
        this.pauseTicks = TIMEOUTS * electionTicks;
    }

    /**
     * Keeps this node, the former leader, from asking for leadership back for a while. Call it once the target of a
     * requested transfer has become the leader.
     */
    public void onGivenAway(long nowTick) {
        givenAwayUntil = nowTick + pauseTicks;
    }

    /** Records that the leader {@code from} has asked this node to campaign, as the target of a leadership transfer. */
    public void onReceived(NodeId from, boolean requested, long nowTick) {
        formerLeader = from;
        keptUntil = requested ? nowTick + pauseTicks : 0;
    }

    /** Call it when a leader becomes known, which may be this node. */
    public void onLeader(boolean isSelf) {
        if (isSelf) {
            givenAwayUntil = 0;
        } else {
            keptUntil = 0;
        }
    }

    /** Whether this node may ask its leader for leadership. */
    public boolean mayClaim(long nowTick) {
        return nowTick >= givenAwayUntil;
    }

    /** Whether this node, as the leader, may hand leadership to {@code peer} when {@code peer} asks for it. */
    public boolean mayYieldTo(NodeId peer, long nowTick) {
        return nowTick >= keptUntil || peer.equals(formerLeader);
    }
}
