package io.quorate.runtime.core;

/**
 * Internal. A leader's word to one follower: "my log up to this position is committed as soon as it is durable with
 * you". The leader has synced it, and the two form a quorum.
 *
 * <p>It holds for one boot of the follower, from which the leader has had a reply. A node that has lost its disk may
 * have forgotten that it has supported a later leader. The host keeps such a node from replying, but not from
 * receiving.
 *
 * @param boot the random number of that boot; never 0, except in {@link #NONE}
 * @hidden
 */
public record EarlyCommit(long position, long boot) {

    public static final EarlyCommit NONE = new EarlyCommit(0, 0);

    /** The position that a follower in this boot may rely on; 0 if there is none. */
    public long positionFor(long ownBoot) {
        return boot == ownBoot ? position : 0;
    }
}
