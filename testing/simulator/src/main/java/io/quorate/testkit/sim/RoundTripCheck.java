package io.quorate.testkit.sim;

import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import io.quorate.runtime.host.HostedEngine;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/** Moves the nodes of a cluster apart, and checks that requests take one round trip. */
final class RoundTripCheck {

    /** Each link grows by twice this, so a further hop takes at least this long. */
    private static final long HOP_NANOS_MIN = 50_000_000;

    /** For tasks, ticks and the bytes on a thin link. */
    private static final long SLACK_NANOS = HOP_NANOS_MIN / 2;

    private final SimCluster cluster;
    private final World world;
    private final SimLinks links;
    private final CheckLoad load;

    RoundTripCheck(SimCluster cluster, CheckLoad load) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.links = Objects.requireNonNull(world.links);
        this.load = load;
        for (SimNode node : cluster.nodes()) {
            links.lengthen(node.index(), HOP_NANOS_MIN);
        }
        load.settle();
    }

    /** Each read follows a commit of which only the leader knows yet. */
    void checkReads() {
        for (SimNode node : cluster.nodes()) {
            load.write(Integer.BYTES);
            load.await("a command has no outcome", CheckLoad.PATIENCE, () -> load.outstanding() == 0);
            SimProcess at = Objects.requireNonNull(node.process());
            CompletableFuture<ReadResult> read = new CompletableFuture<>();
            at.run(() -> Objects.requireNonNull(at.engineInUse())
                    .read(ReadMode.LINEARIZABLE)
                    .thenAccept(read::complete));
            long longest = 0;
            for (SimNode other : cluster.nodes()) {
                longest = other == node ? longest : Math.max(longest, roundTripNanos(node, other));
            }
            require(
                    "a read at node " + node.id(),
                    longest,
                    () -> read.state() == Future.State.SUCCESS && read.resultNow() instanceof ReadResult.Ready);
        }
    }

    void checkWrite(SimProcess leader, SimNode follower) {
        SimProcess at = Objects.requireNonNull(follower.process());
        if (leader.engineInUse() instanceof HostedEngine leading
                && at.engineInUse() instanceof HostedEngine following) {
            at.run(following::awaitForwarded);
            leader.run(() -> leading.onForwardedBy(follower.id()));
        }
        long before = at.machineState().position();
        load.write(Integer.BYTES);
        require(
                "a write at node " + follower.id(),
                roundTripNanos(leader.node(), follower) / 2,
                () -> at.machineState().position() > before);
    }

    private long roundTripNanos(SimNode one, SimNode other) {
        return links.measuredNanos(one.index(), other.index());
    }

    private void require(String what, long linkNanos, BooleanSupplier isDone) {
        long began = world.timeline.now();
        load.await(what + " does not succeed", CheckLoad.PATIENCE, isDone);
        long took = world.timeline.now() - began;
        if (took > linkNanos + 3 * world.swarm.syncNanos + SLACK_NANOS) {
            world.fail(what + " takes " + took / 1_000_000 + " ms, and its messages need " + linkNanos / 1_000_000);
        }
    }
}
