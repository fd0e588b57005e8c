package io.quorate.testkit.sim;

import io.quorate.api.NodeId;

/**
 * An invariant of one protocol that spans the cores of all nodes. One instance sees one world (a simulated run) from
 * its beginning to its end, so it may remember what it saw.
 *
 * @param <M> the protocol's messages
 */
@FunctionalInterface
public interface ClusterInvariant<M> {

    /**
     * Called after every step of every core, before any effect of the step takes place.
     *
     * @param stepped the node that took the step
     * @throws RuntimeException or an {@link AssertionError} if the rule is broken
     */
    void check(NodeId stepped, ClusterView<M> cluster);
}
