package io.quorate.raft.core;

import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.runtime.core.Priority;

/**
 * Decides whether this node may start an election, and which priority it reports to the leader for a
 * {@link PriorityTakeover}.
 */
final class Eligibility {

    private final RaftNode node;
    private final Configurations configurations;

    private final CatchUpWatch catchUpWatch = new CatchUpWatch();
    private boolean isApplyStalled;
    private long joinedAt;

    /**
     * The tick at which this node first turned down a candidate with an older log; -1 if it has not done so since a
     * leader became known.
     */
    private long refusedTick = -1;

    Eligibility(RaftNode node, Configurations configurations) {
        this.node = node;
        this.configurations = configurations;
    }

    void joinedAt(long index) {
        joinedAt = index;
    }

    void onApplyStalled(boolean isStalled) {
        isApplyStalled = isStalled;
    }

    /** Called when a candidate cannot get this node's vote, because its log is older. */
    void onOlderCandidate() {
        if (refusedTick < 0 && !node.role().hasLiveLeader()) {
            refusedTick = node.now();
        }
    }

    void onLeaderKnown() {
        refusedTick = -1;
    }

    /** Whether this node wins with its own vote alone. */
    boolean isAlone() {
        return configurations.latest().quorum().isReachedBy(node.self()::equals);
    }

    /**
     * Whether the group may need this node as a leader. A voter that is being removed stays electable until its removal
     * is committed: it may be the only node that has the log entry of that removal (§4.2.2 of the dissertation).
     */
    boolean isElectable() {
        Configuration latest = configurations.latest();
        return latest.isVoter(node.self())
                || (latest.index() > node.commitIndex()
                        && configurations.at(latest.index() - 1).isVoter(node.self()));
    }

    /** Whether this node starts the election that a {@code TimeoutNow} asks for. */
    boolean acceptsTransfer() {
        return isElectable() && !isApplyStalled;
    }

    /** Whether this node may start an election now, without a {@code TimeoutNow} from the leader. */
    boolean mayCampaign() {
        return isElectable()
                && node.log().lastIndex() >= joinedAt
                && Priority.mayLead(node.config().elections().priority())
                && (!isApplyStalled || isLastResort())
                && !node.leasePromise().holds(node.now())
                && node.journal().stalledTicks() <= node.config().timing().electionTicksMax();
    }

    /**
     * Whether no other node seems able to win. A node whose state machine is stalled then leads until another has its
     * log, and hands over.
     */
    private boolean isLastResort() {
        return isAlone()
                || (refusedTick >= 0
                        && node.now() - refusedTick
                                > 2L * node.config().timing().electionTicksMax());
    }

    /**
     * The priority that this node reports to its leader. A node with a nonzero priority reports {@code NO_CLAIM}
     * instead while its state machine lags: if it became leader, clients would have to wait for it to catch up. It does
     * the same for a while after it has given up leadership on request. While its state machine is stalled, it reports
     * 0.
     *
     * @param leaderCommit as in the message that is answered
     */
    int claim(long leaderCommit) {
        int priority = isApplyStalled ? 0 : node.config().elections().priority();
        boolean isReady = hasCaughtUp(leaderCommit) && node.takeoverPause().mayClaim(node.now());
        return isReady || !Priority.mayLead(priority) ? priority : RaftMessage.AppendEntriesReply.NO_CLAIM;
    }

    /** A leader names no commit index to a member that needs a snapshot. */
    private boolean hasCaughtUp(long leaderCommit) {
        return leaderCommit > 0
                && node.decisions().applied() >= catchUpWatch.goalOfRecentLooks(leaderCommit, node.nowNanos());
    }
}
