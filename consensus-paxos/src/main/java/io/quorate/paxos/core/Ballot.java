package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;

/**
 * Ballot numbers, packed into a long: the round in the upper 47 bits, and the proposer's node ID in the lower 16. So no
 * two nodes ever use the same ballot, and one comparison orders ballots.
 */
public final class Ballot {

    /** No ballot. It is lower than all ballots. */
    public static final long NONE = 0;

    private static final int NODE_BITS = 16;
    private static final long ROUND_MAX = (1L << (Long.SIZE - 1 - NODE_BITS)) - 1;

    private Ballot() {}

    public static long of(long round, NodeId node) {
        check(round > 0 && round <= ROUND_MAX, "promises only rise: round %d of %d", round, ROUND_MAX);
        return round << NODE_BITS | node.value();
    }

    /** The lowest ballot of {@code node} in the round after that of {@code ballot}. */
    static long after(long ballot, NodeId node) {
        return of(round(ballot) + 1, node);
    }

    static long round(long ballot) {
        return ballot >>> NODE_BITS;
    }

    /** The node that owns the ballot. */
    static NodeId node(long ballot) {
        return NodeId.of((int) (ballot & NodeId.MAX));
    }

    /** Whether a number received from a peer is a ballot or {@link #NONE}. */
    public static boolean isValid(long ballot) {
        return ballot == NONE || (round(ballot) > 0 && ballot > 0 && (ballot & NodeId.MAX) != 0);
    }

    /** Formats the ballot as {@code round.node}, for log and status text. */
    static String text(long ballot) {
        return ballot == NONE ? "none" : round(ballot) + "." + (ballot & NodeId.MAX);
    }
}
