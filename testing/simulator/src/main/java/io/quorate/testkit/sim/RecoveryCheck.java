package io.quorate.testkit.sim;

import io.quorate.api.ConsensusEngine;

/** Puts a cluster that has converged into the situation of a {@link RecoveryRule}, and checks it. */
final class RecoveryCheck {

    private static final long SECOND_NANOS = 1_000_000_000;

    /** How many writes are in flight while a backlog is built. */
    private static final int OUTSTANDING_MAX = 200;

    private final SimCluster cluster;
    private final World world;
    private final Oracle oracle;
    private final CheckLoad load;

    RecoveryCheck(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.oracle = cluster.oracle();
        this.load = new CheckLoad(cluster);
    }

    void check(RecoveryRule rule) {
        if (rule instanceof RecoveryRule.Backlog backlog) {
            check(backlog);
        } else if (rule instanceof RecoveryRule.SlowInstall install) {
            check(install);
        } else if (rule instanceof RecoveryRule.Hang hang) {
            check(hang);
        }
    }

    private void check(RecoveryRule.Backlog rule) {
        cluster.nodes().forEach(SimNode::stopFlushingState);
        long target = oracle.size() + rule.commands();
        load.await("the backlog is not decided", cluster.options().convergence(), () -> {
            for (long i = Math.min(OUTSTANDING_MAX, target - oracle.size()) - load.outstanding(); i > 0; i--) {
                load.write(Integer.BYTES);
            }
            return oracle.size() >= target && load.outstanding() == 0;
        });
        cluster.network().slowDown(rule.latency().toNanos());
        for (SimNode node : cluster.nodes()) {
            node.slowDownSyncs(rule.sync().toNanos());
            SimProcess process = node.process();
            if (process != null) {
                process.die(node.drawCrashMode());
            }
        }
        long before = oracle.size();
        load.start(SECOND_NANOS / 100);
        load.await(
                "no command is decided after all nodes were killed with " + rule.commands() + " commands to recover",
                rule.limit(),
                () -> oracle.lastCommand() > before);
        load.stop();
    }

    private void check(RecoveryRule.SlowInstall rule) {
        SimNode follower = cluster.nodes().stream()
                .filter(node -> node.process() != load.leader())
                .findFirst()
                .orElseThrow();
        follower.slowDownInstalls(rule.install().toNanos());
        for (SimNode other : cluster.nodes()) {
            cluster.network().cut(follower.index(), other.index(), true);
            cluster.network().cut(other.index(), follower.index(), true);
        }
        load.start(SECOND_NANOS / rule.writesPerSecond());
        for (int i = 0; i < 2; i++) {
            long missed = oracle.size();
            load.await(
                    "no snapshot is taken",
                    cluster.options().convergence(),
                    () -> cluster.nodes().stream().allMatch(node -> node == follower || snapshotOf(node) > missed));
        }
        cluster.network().heal();
        load.await(
                "node "
                        + follower.id()
                        + ", whose install takes "
                        + rule.install().toSeconds()
                        + " s, has not caught up under load",
                rule.limit(),
                () -> positionOf(follower) >= oracle.lastCommand());
        load.stop();
    }

    private void check(RecoveryRule.Hang rule) {
        load.await("no node leads", cluster.options().convergence(), () -> load.leader() != null);
        SimProcess hung = load.leader();
        long end = world.timeline.now() + rule.hang().toNanos();
        cluster.nodes().stream()
                .filter(node -> rule.isEverywhere() || node.process() == hung)
                .forEach(node -> node.hangUntil(end));
        load.start(SECOND_NANOS / 100);
        if (!rule.isEverywhere()) {
            load.await(
                    "a leader whose state machine hangs is not replaced",
                    rule.limit(),
                    () -> load.leader() != null && load.leader() != hung);
        }
        SimProcess leader = load.leader();
        load.await("the hang does not end", rule.hang(), () -> {
            if (load.leader() != leader) {
                world.fail("leadership moves in vain during a hang" + cluster.describe());
            }
            return world.timeline.now() >= end;
        });
        long decided = oracle.lastCommand();
        load.await(
                "the nodes have not caught up after a hang",
                rule.limit(),
                () -> cluster.nodes().stream().allMatch(node -> positionOf(node) > decided));
        load.stop();
    }

    private static long snapshotOf(SimNode node) {
        ConsensusEngine engine = node.engine();
        return engine == null ? 0 : engine.status().snapshotPosition();
    }

    private static long positionOf(SimNode node) {
        SimProcess process = node.process();
        return process == null ? 0 : process.machineState().position();
    }
}
