package io.quorate.testkit.sim;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusEngine;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Lets a follower need a large snapshot, and the log after it, and checks how they use its link. */
final class TransferCheck {

    /** More than the engines keep in their logs by default. */
    private static final int MISSED_COMMANDS = 11_000;

    private static final int BURST_COMMANDS = 1_000;

    /** The commands after the snapshot are together as large as the snapshot. */
    private static final int LATER_COMMAND_BYTES = 8 << 10;

    private static final int SNAPSHOT_BYTES_MAX = 4_000_000;
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;

    /** The window with which a transfer begins, however thin its link is. */
    private static final int QUEUED_BYTES = 32 << 10;

    private final SimCluster cluster;
    private final World world;
    private final SimLinks links;
    private final CheckLoad load;

    TransferCheck(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.links = Objects.requireNonNull(world.links);
        this.load = new CheckLoad(cluster);
    }

    void check() {
        SimProcess leader = load.settle().orElse(null);
        if (leader == null) {
            return;
        }
        SimNode follower = cluster.node((leader.node().index() + 1) % cluster.size());
        long linkNanos = 4 * SECOND + 40 * load.stepNanos();
        long bytes = Math.min(SNAPSHOT_BYTES_MAX, linkNanos / links.nanosFor(1_000) * 1_000);
        leaveBehind(follower, (int) bytes);
        long bytesPerSecond = bytes * SECOND / linkNanos;
        links.throttle(follower.index(), bytesPerSecond);
        long before = links.bulkBytes();
        cluster.network().heal();
        load.start(SECOND / 10);
        load.await("no snapshot is sent", CheckLoad.PATIENCE, () -> links.bulkBytes() > before);
        watch(follower, before + bytes, linkNanos, linkNanos * QUEUED_BYTES / bytes);
        load.stop();
        new QueueCheck(cluster, load, follower, bytesPerSecond)
                .watch("a follower after its snapshot", linkNanos, load::haveAllCaughtUp);
        if (links.bulkBytes() - before > bytes * 6 / 5) {
            world.fail("a snapshot of " + bytes + " bytes takes " + (links.bulkBytes() - before));
        }
    }

    private void leaveBehind(SimNode follower, int snapshotBytes) {
        List<SimNode> others =
                cluster.nodes().stream().filter(node -> node != follower).toList();
        others.forEach(other -> cluster.cut(follower, other));
        others.forEach(other -> links.reset(follower.index(), other.index(), 0));
        for (int written = 1; written <= MISSED_COMMANDS; written++) {
            load.write(Integer.BYTES);
            if (written % BURST_COMMANDS == 0) {
                load.await("commands have no outcome", CheckLoad.PATIENCE, () -> load.outstanding() == 0);
            }
        }
        load.pass(10 * SECOND);
        world.snapshotBytes = snapshotBytes;
        for (SimNode other : others) {
            ConsensusEngine engine = other.engine();
            if (engine != null) {
                Objects.requireNonNull(other.process()).run(engine::snapshot);
            }
        }
        load.pass(10 * SECOND);
        for (int written = 0; written < snapshotBytes; written += LATER_COMMAND_BYTES) {
            load.write(LATER_COMMAND_BYTES);
            load.pass(MILLI + links.nanosFor(LATER_COMMAND_BYTES));
        }
        load.await("commands have no outcome", CheckLoad.PATIENCE, () -> load.outstanding() == 0);
        others.forEach(other -> links.reset(follower.index(), other.index(), 0));
    }

    /**
     * @param linkNanos the time for which the snapshot occupies the link
     * @param chunksNanos the same for {@link #QUEUED_BYTES}
     */
    private void watch(SimNode follower, long endBytes, long linkNanos, long chunksNanos) {
        long queueNanosMax = load.stepNanos() + chunksNanos;
        long[] samples = {0, 0};
        load.await("a snapshot does not fill its link, and arrive", Duration.ofNanos(linkNanos * 5 / 4), () -> {
            samples[links.queueNanos(follower.index(), Channel.BULK) > queueNanosMax ? 1 : 0]++;
            return links.bulkBytes() >= endBytes;
        });
        if (samples[1] > samples[0] / 10) {
            world.fail("a snapshot keeps a queue of more than " + queueNanosMax / MILLI + " ms before its link");
        }
    }
}
