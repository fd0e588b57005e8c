package io.quorate.raft.core;

import io.quorate.api.NodeId;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A majority of the new voters and, during a membership change, also a majority of the old ones. The two are counted
 * separately (§6).
 *
 * @param incoming the voters; during a change, the new ones
 * @param outgoing the old voters; null without a change
 */
record JointQuorum(Quorum incoming, @Nullable Quorum outgoing) {

    boolean isReachedBy(Predicate<NodeId> agrees) {
        return incoming.isReachedBy(agrees) && (outgoing == null || outgoing.isReachedBy(agrees));
    }

    /** The largest value, such as a match index, that both majorities have reached. */
    long reached(ToLongFunction<NodeId> number) {
        long first = incoming.reached(number);
        return outgoing == null ? first : Math.min(first, outgoing.reached(number));
    }
}
