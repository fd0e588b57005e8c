package io.quorate.testkit.sim;

/**
 * A rule of progress or cost that a group of three or more nodes must keep on healthy, ordered links; see
 * {@link Simulation#onLinks}. The limits suit election timeouts of up to a second.
 */
public enum LinkRule {
    /**
     * Under a load of small and large commands that fills the links, all are decided, the leader stays, and each
     * crosses a link once.
     */
    STEADY_LOAD,
    /** A follower whose connections were down catches up, and what it has missed crosses a link once. */
    CATCH_UP,
    /** The leader falls silent, and the others decide again, although their transport measures no round trips. */
    SILENT_LEADER,
    /**
     * The leader's process dies, and the others decide again within a few round trips and syncs. The engine must use no
     * leases.
     */
    DEAD_LEADER,
    /** As {@link #DEAD_LEADER}, and as soon, although one follower is far away. With only three nodes, none is. */
    FAR_VOTER,

    /** The connections between the leader and one follower are reset and refused. The leader stays, and decides. */
    BROKEN_LINK,
    /** The leader's disk hangs, and it goes on deciding. It then loses power, and catches up after its restart. */
    HUNG_DISK,
    /** The nodes reach only one follower, which is up to date, and decide again. */
    HUB,
    /** As {@link #HUB}, but that follower lacks decided commands, and the leader is cut off from it too. */
    STALE_HUB,
    /**
     * One follower's links are too thin for the load. The log fills them, crosses them once, and keeps only a short
     * queue before them.
     */
    FOLLOWER_FALLS_BEHIND,
    /** As {@link #FOLLOWER_FALLS_BEHIND}, for the log that a follower has missed in an absence. */
    FOLLOWER_COMES_BACK,
    /** Between sites, a linearizable read takes one round trip at every node. */
    READ_ANYWHERE,
    /**
     * Between sites, a follower applies a command that it has forwarded half a round trip and the syncs after the
     * leader has got it. The group must have three voters, and use no leases.
     */
    WRITE_AT_FOLLOWER
}
