package io.quorate.runtime.core;

import io.quorate.api.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * Internal. Chooses the peers that get a leader's round of messages for reads. In each tick, rounds go to all peers
 * until one of them is confirmed, and then only to the peers that confirmed it. So rare reads, and reads over links
 * that take longer than a tick, always ask all. The choice has no part in safety: the leader still counts the replies.
 *
 * <p>Invariant: a read that still waits at the next tick gets a round that goes to all peers.
 *
 * @hidden
 */
public final class FastestQuorum {

    /** The tick of the newest round, and the number of that tick's first round. */
    private long tick = -1;

    private long firstRound;

    /** Empty until a round of {@link #tick} is confirmed. */
    private List<NodeId> fastest = List.of();

    private boolean hasFollowerRead;
    private boolean isPartial;

    /** Begins the round with this number, and returns its recipients among {@code peers}. */
    public Collection<NodeId> beginRound(long round, Collection<NodeId> peers, long nowTick) {
        if (nowTick != tick) {
            tick = nowTick;
            firstRound = round;
            fastest = List.of();
        }
        isPartial =
                !hasFollowerRead && !fastest.isEmpty() && fastest.size() < peers.size() && peers.containsAll(fastest);
        hasFollowerRead = false;
        return isPartial ? fastest : peers;
    }

    /** Whether the newest round has left peers out, and has not been repeated. */
    public boolean isPartial() {
        return isPartial;
    }

    /** Whether reads that still wait at this tick need another round. */
    public boolean isRepeatDue(long nowTick) {
        return isPartial && nowTick > tick;
    }

    /** Called when a quorum has acknowledged a round that reads waited for. */
    public void onConfirmed(long round, Collection<NodeId> peers, Predicate<NodeId> hasAcknowledged) {
        if (fastest.isEmpty() && round >= firstRound) {
            fastest = peers.stream().filter(hasAcknowledged).toList();
        }
    }

    /** Called for a heartbeat, which goes to all peers, and so repeats a partial round. */
    public void onHeartbeat() {
        isPartial = false;
    }

    /** Called for a follower's read, which needs the commit position that the round carries. */
    public void onFollowerRead() {
        hasFollowerRead = true;
    }
}
