package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import io.quorate.runtime.ProtocolCore;
import org.jspecify.annotations.Nullable;

/**
 * The invariant of a group with one voter: it has no rival, so it holds at most one election after each boot, and stays
 * the leader.
 *
 * @param <M> the messages of the protocol
 */
public final class OneElectionPerLife<M> implements ClusterInvariant<M> {

    private @Nullable ProtocolCore<M> core;
    private long epochAtStart;
    private long epochBegun;

    @Override
    // A restart makes another core.
    @SuppressWarnings("ReferenceEquality")
    public void check(NodeId stepped, ClusterView<M> cluster) {
        ProtocolCore<M> now = cluster.core(stepped).orElseThrow();
        long epoch = now.status().epoch();
        if (now != core) {
            core = now;
            epochAtStart = epoch;
            epochBegun = epoch;
        } else if (epoch != epochBegun) {
            if (epochBegun != epochAtStart) {
                throw new AssertionError("begins epoch " + epoch + " after epoch " + epochBegun);
            }
            epochBegun = epoch;
        }
    }
}
