package io.quorate.testkit.sim;

/**
 * What is the case from before a {@link GroupOperation} until after it, while the group has a healthy quorum. Each
 * comes with a light load, on links of any length and bandwidth.
 */
public enum LastingCondition {
    /** 3,000 small commands a second, or as many as fill half of each link. */
    HEAVY_LOAD,
    /** Nothing that the leader asks of its disk ends. */
    LEADER_DISK_HUNG,
    /** Nothing that one follower asks of its disk ends. */
    FOLLOWER_DISK_HUNG,
    /** The leader's disk has no space left. */
    LEADER_DISK_FULL,
    /** One follower's disk has no space left. */
    FOLLOWER_DISK_FULL,
    /** The round trips to one follower are 800 ms longer. */
    FOLLOWER_FAR,
    /** One follower is cut off from all others. */
    FOLLOWER_DOWN,
    /** The links of one follower are too thin for the load, so it falls further and further behind. */
    FOLLOWER_BEHIND
}
