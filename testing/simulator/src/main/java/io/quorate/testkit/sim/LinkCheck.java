package io.quorate.testkit.sim;

import io.quorate.api.ConsensusEngine;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Puts a cluster that has converged into the situation of a {@link LinkRule}, and checks it. */
final class LinkCheck {

    /** The size of a large command, which occupies the thinnest link for two seconds. */
    static final int LARGE_BYTES = 256 << 10;

    private static final int SMALL_BYTES = 4 << 10;
    private static final double COPIES_MAX = 1.2;
    private static final long SECOND_NANOS = 1_000_000_000;
    private static final Duration PATIENCE = CheckLoad.PATIENCE;

    private final SimCluster cluster;
    private final World world;
    private final SimLinks links;
    private final CheckLoad load;

    LinkCheck(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.links = Objects.requireNonNull(world.links);
        this.load = new CheckLoad(cluster);
    }

    void check(LinkRule rule) {
        SimProcess leader = load.settle().orElse(null);
        if (leader == null) {
            return;
        }
        world.trace.log(-1, "checks " + rule);
        SimNode follower = cluster.node((leader.node().index() + 1) % cluster.size());
        Runnable check = switch (rule) {
            case STEADY_LOAD -> () -> steadyLoad(leader);
            case CATCH_UP -> () -> catchUp(leader, follower);
            case SILENT_LEADER -> () -> silentLeader(leader);
            case DEAD_LEADER -> () -> deadLeader(leader);
            case FAR_VOTER -> () -> farVoter(leader);
            case BROKEN_LINK -> () -> brokenLink(leader, follower);
            case HUNG_DISK -> () -> hungDisk(leader);
            case READ_ANYWHERE -> () -> new RoundTripCheck(cluster, load).checkReads();
            case WRITE_AT_FOLLOWER -> () -> new RoundTripCheck(cluster, load).checkWrite(leader, follower);
            case HUB -> () -> hub(follower);
            case STALE_HUB -> () -> staleHub(leader, follower);
            case FOLLOWER_FALLS_BEHIND -> () -> thinLink(leader, follower, QueueCheck::fallBehind);
            case FOLLOWER_COMES_BACK -> () -> thinLink(leader, follower, QueueCheck::comeBack);
        };
        check.run();
        load.stop();
        cluster.network().heal();
        links.measure(true);
        load.settle();
    }

    private void steadyLoad(SimProcess leader) {
        long epoch = epochOf(leader);
        long before = links.payloadBytes();
        long written = 0;
        for (int round = 0; round < 3; round++) {
            written += writeBurst();
        }
        load.await("the followers do not keep up", PATIENCE, load::haveAllCaughtUp);
        requireSameLeader(leader, epoch, "under a steady load");
        requireOnce(links.payloadBytes() - before, written * (cluster.size() - 1), "under a steady load");
    }

    /** Writes a large command and many small ones at once, waits for them, and returns their size. */
    private long writeBurst() {
        int open = load.outstanding();
        int failures = load.failures();
        int small = 16;
        load.write(LARGE_BYTES);
        for (int i = 0; i < small; i++) {
            load.write(SMALL_BYTES);
            load.pass(1_000_000);
        }
        load.await("commands have no outcome", PATIENCE, () -> load.outstanding() <= open);
        if (load.failures() > failures) {
            world.fail((load.failures() - failures) + " commands fail on healthy links" + cluster.describe());
        }
        return LARGE_BYTES + (long) small * SMALL_BYTES;
    }

    private void catchUp(SimProcess leader, SimNode follower) {
        long downNanos = 2 * links.nanosFor(2L * LARGE_BYTES) + 8 * load.stepNanos() + 2 * SECOND_NANOS;
        long before = links.payloadBytes();
        long epoch = epochOf(leader);
        others(follower).forEach(other -> links.reset(follower.index(), other.index(), downNanos));
        long written = writeBurst() + writeBurst();
        load.await("a follower does not catch up", PATIENCE, load::haveAllCaughtUp);
        load.pass(downNanos);
        requireSameLeader(leader, epoch, "while a follower catches up");
        long needed = written * (cluster.size() - 2);
        requireOnce(links.payloadBytes() - before - needed, written, "while a follower catches up");
    }

    private void thinLink(SimProcess leader, SimNode follower, Consumer<QueueCheck> check) {
        long epoch = epochOf(leader);
        long before = links.payloadBytes();
        long writtenBefore = load.writtenBytes();
        check.accept(QueueCheck.thinning(cluster, load, follower));
        long written = load.writtenBytes() - writtenBefore;
        requireSameLeader(leader, epoch, "beside a thin link");
        long needed = written * (cluster.size() - 2);
        requireOnce(links.payloadBytes() - before - needed, written, "beside a thin link");
    }

    private void silentLeader(SimProcess leader) {
        links.measure(false);
        load.pass(SECOND_NANOS);
        others(leader.node()).forEach(other -> cluster.cut(leader.node(), other));
        requireDecision("after the leader fell silent", 10 * SECOND_NANOS + 40 * load.stepNanos());
    }

    private void deadLeader(SimProcess leader) {
        leader.die(CrashMode.KEEP_ALL);
        // A restart would count as a fail-over if the node won again.
        others(leader.node()).forEach(other -> cluster.cut(leader.node(), other));
        requireDecision("after the leader died", SECOND_NANOS / 4 + 12 * load.stepNanos());
    }

    private void farVoter(SimProcess leader) {
        if (cluster.size() > 3) {
            // The voter with the lowest ID has the first turn.
            links.lengthen(others(leader.node()).get(0).index(), 800_000_000);
            load.pass(3 * SECOND_NANOS);
        }
        deadLeader(leader);
    }

    private void brokenLink(SimProcess leader, SimNode follower) {
        long epoch = epochOf(leader);
        long nanos = 3 * SECOND_NANOS + 12 * load.stepNanos();
        links.reset(leader.node().index(), follower.index(), nanos);
        requireDecision("with one broken link", SECOND_NANOS + 4 * load.stepNanos());
        load.pass(nanos);
        requireSameLeader(leader, epoch, "because of one broken link");
    }

    private void hungDisk(SimProcess leader) {
        leader.node().slowDownSyncs(PATIENCE.toNanos());
        for (int i = 0; i < 3; i++) {
            requireDecision("while the leader's disk hangs", SECOND_NANOS / 10 + 4 * load.stepNanos());
        }
        leader.node().slowDownSyncs(0);
        leader.flushState();
        leader.die(CrashMode.LOSE_ALL);
    }

    private void hub(SimNode hub) {
        for (SimNode one : others(hub)) {
            others(hub).forEach(other -> cluster.cut(one, other));
        }
        requireDecision("while the nodes reach only a hub", 10 * SECOND_NANOS + 40 * load.stepNanos());
    }

    private void staleHub(SimProcess leader, SimNode hub) {
        cluster.cut(leader.node(), hub);
        requireDecision("with one cut link", SECOND_NANOS + 4 * load.stepNanos());
        hub(hub);
    }

    private List<SimNode> others(SimNode node) {
        return cluster.nodes().stream().filter(other -> other != node).toList();
    }

    private void requireDecision(String when, long limitNanos) {
        BooleanSupplier isDecided = load.nextSuccess();
        load.start(SECOND_NANOS / 50 + links.roundTripNanosMax() / 4);
        load.await("no command is decided " + when, Duration.ofNanos(limitNanos), isDecided);
        load.stop();
    }

    private static long epochOf(SimProcess process) {
        ConsensusEngine engine = process.engineInUse();
        return engine == null ? -1 : engine.status().epoch();
    }

    private void requireSameLeader(SimProcess leader, long epoch, String when) {
        if (load.leader() != leader || epochOf(leader) != epoch) {
            world.fail("a healthy leader is deposed " + when + cluster.describe());
        }
    }

    private void requireOnce(long sent, long needed, String when) {
        if (sent > COPIES_MAX * needed) {
            world.fail(String.format(
                    Locale.ROOT, "payloads cross healthy links %.1f times %s", (double) sent / needed, when));
        }
    }
}
