package io.quorate.runtime.core;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/**
 * Internal. Chooses the peers that get a leader's round of messages for reads. A quorum's replies
 * confirm the reads, so most rounds go only to the peers whose replies last did so. The first round
 * of each tick goes to all peers, which shows who is fastest now. The choice has no part in safety:
 * the leader still counts the replies.
 *
 * <p>Invariant: no read waits longer than a tick for a round that goes to all peers.
 *
 * @hidden
 */
public final class FastestQuorum {

    private final List<NodeId> fastest = new ArrayList<>();
    private long fullRoundTick = -1;
    private boolean isFullRoundWanted;
    private boolean wasPartial;

    /** Called when reads are confirmed, with the peers that have acknowledged their round. */
    public void onConfirmed(Collection<NodeId> peers, Predicate<NodeId> hasAcknowledged) {
        fastest.clear();
        for (NodeId peer : peers) {
            if (hasAcknowledged.test(peer)) {
                fastest.add(peer);
            }
        }
    }

    /** Called for a follower's read, which needs the commit position that the round carries. */
    public void onFollowerRead() {
        isFullRoundWanted = true;
    }

    /** Begins a round, and returns its recipients among {@code peers}. */
    public Collection<NodeId> beginRound(Collection<NodeId> peers, long nowTick) {
        wasPartial =
                nowTick == fullRoundTick
                        && !isFullRoundWanted
                        && !fastest.isEmpty()
                        && peers.containsAll(fastest);
        fullRoundTick = nowTick;
        isFullRoundWanted = false;
        return wasPartial ? fastest : peers;
    }

    /** Whether reads that still wait need another round, since theirs has left peers out. */
    public boolean isRoundDue(long nowTick) {
        return wasPartial && nowTick > fullRoundTick;
    }
}
