package io.quorate.runtime.core;

import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Internal. A leader's part in ending a follower's read or command after one round trip. Record 58 in {@code docs/adr}
 * has the rules and their reasons.
 *
 * <pre>
 * follower                       leader
 *    ── request for a read index ──▶   the request shows the follower in the leader's epoch
 *    ◀─ commit position, index ─────   confirmed if the two are a quorum, or else provisional
 *
 *    ── forwarded command ─────────▶
 *    ◀─ entry ──────────────────────   both sync it
 *    ◀─ {@link EarlyCommit} ────────   if the two are a quorum
 * </pre>
 *
 * <p>Invariant: {@link #readIndex} is at least every position that a follower may have taken as committed.
 *
 * @param <M> the core's messages
 * @hidden
 */
public final class WaitingFollowers<M> {

    /**
     * Internal. What a follower's request for the read index gets at once.
     *
     * @hidden
     */
    public enum Answer {
        /** The read index, which is committed. */
        CONFIRMED,
        /** A read index for {@link ForwardedReads} to confirm. The request also waits for the leader's own round. */
        PROVISIONAL,
        /** Nothing; the request waits for the leader's round. */
        NONE
    }

    /**
     * Internal. The leader's state in one epoch.
     *
     * @param <M> the core's messages
     * @hidden
     */
    public interface Leader<M> {

        /** Whether the first entry of this epoch is committed, and no change of the members is pending. */
        boolean isSettled();

        long committed();

        /** The position up to which the leader's entries above {@link #committed} are durable on its own disk. */
        long durable();

        /** Whether the leader and these peers are a quorum that can commit. */
        boolean isQuorumWith(Predicate<NodeId> peers);

        /** Whether a peer replies, over a link of less than a tick. */
        boolean isNear(NodeId peer);

        /** Whether the leader sends its log to this node. */
        boolean hasPeer(NodeId node);

        /** The position up to which a peer has been sent the log. */
        long sentUpTo(NodeId peer);

        /** Sends a peer a heartbeat, which has the commit position. */
        void sendHeartbeat(NodeId peer, EarlyCommit early, Effects<M> effects);
    }

    private static final class Follower {
        /** The boot in its last reply; 0 if it takes no early commits. */
        long boot;

        long waitsUntilTick = -1;

        /** The last heartbeat that this class has sent it. */
        long sentTick = -1;

        long sentCommitted;
        long sentEarly;
    }

    private final Leader<M> leader;
    private final boolean hasLeases;
    private final Map<NodeId, Follower> followers = new TreeMap<>();

    /** The highest position in an {@link EarlyCommit} to anyone. */
    private long highestEarly;

    private long anyWaitsUntilTick = -1;

    /** @param hasLeases whether the leader serves lease reads, which an early commit would force to wait */
    public WaitingFollowers(Leader<M> leader, boolean hasLeases) {
        this.leader = leader;
        this.hasLeases = hasLeases;
    }

    /**
     * The index for any read that begins now. It may never be committed, so nobody may release a read before the own
     * commit position has reached it.
     */
    public long readIndex() {
        return Math.max(leader.committed(), highestEarly);
    }

    /** Notes the boot that a peer's reply names, or 0. */
    public void onReply(NodeId peer, long boot) {
        if (boot != 0 || followers.containsKey(peer)) {
            follower(peer).boot = boot;
        }
    }

    /** Notes that a peer waits for a command that it has forwarded, and so gets early commits for a while. */
    public void onForwardedBy(NodeId peer, long untilTick) {
        Follower follower = followers.get(peer);
        if (follower != null) {
            follower.waitsUntilTick = untilTick;
            anyWaitsUntilTick = untilTick;
        }
    }

    /**
     * Handles the request of a follower that is in the leader's epoch. Unless the result is {@link Answer#NONE}, the
     * caller must send it the {@link #readIndex}.
     */
    public Answer onRead(NodeId peer, boolean takesProvisional, long nowTick, Effects<M> effects) {
        if (!leader.isSettled() || !leader.hasPeer(peer)) {
            return Answer.NONE;
        }
        boolean isConfirmed = leader.isQuorumWith(peer::equals) && readIndex() == leader.committed();
        if (!isConfirmed && !takesProvisional) {
            return Answer.NONE;
        }
        // Without the commit position, the follower would wait for the next heartbeat to apply its index.
        Follower follower = follower(peer);
        long early = earlyCommitFor(peer, follower, highestEarly);
        if (follower.sentTick != nowTick || follower.sentCommitted < leader.committed() || follower.sentEarly < early) {
            send(peer, follower, early, nowTick, effects);
        }
        return isConfirmed ? Answer.CONFIRMED : Answer.PROVISIONAL;
    }

    /** Whether a peer's read needs the news of a later commit, since the peer cannot commit its index early. */
    public boolean needsNotice(NodeId peer) {
        Follower follower = followers.get(peer);
        return highestEarly > leader.committed() && (follower == null || follower.sentEarly < highestEarly);
    }

    /** Tells the followers that wait for commands how far the leader has synced. Call it at the end of a batch. */
    public void sendEarlyCommits(long nowTick, Effects<M> effects) {
        // With a quorum nearby, the leader commits as early, and its reads would only wait for that.
        if (nowTick > anyWaitsUntilTick || hasLeases || !leader.isSettled() || leader.isQuorumWith(leader::isNear)) {
            return;
        }
        for (Map.Entry<NodeId, Follower> entry : followers.entrySet()) {
            NodeId peer = entry.getKey();
            Follower follower = entry.getValue();
            long early = nowTick <= follower.waitsUntilTick ? earlyCommitFor(peer, follower, leader.durable()) : 0;
            if (early > follower.sentEarly) {
                send(peer, follower, early, nowTick, effects);
            }
        }
    }

    /** How far a peer may commit early, up to {@code durable}; 0 if no further than the leader has. */
    private long earlyCommitFor(NodeId peer, Follower follower, long durable) {
        if (follower.boot == 0 || !leader.hasPeer(peer) || !leader.isQuorumWith(peer::equals)) {
            return 0;
        }
        long position = Math.min(durable, leader.sentUpTo(peer));
        return position > leader.committed() ? position : 0;
    }

    private void send(NodeId peer, Follower follower, long early, long nowTick, Effects<M> effects) {
        highestEarly = Math.max(highestEarly, early);
        follower.sentTick = nowTick;
        follower.sentCommitted = leader.committed();
        follower.sentEarly = Math.max(follower.sentEarly, early);
        leader.sendHeartbeat(peer, early == 0 ? EarlyCommit.NONE : new EarlyCommit(early, follower.boot), effects);
    }

    private Follower follower(NodeId peer) {
        return followers.computeIfAbsent(peer, absent -> new Follower());
    }
}
