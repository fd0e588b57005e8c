package io.quorate.testkit.sim;

import io.quorate.api.ClusterId;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Provider;
import io.quorate.api.Settings;
import io.quorate.api.StorageContext;
import io.quorate.runtime.storage.WalStorageProvider;
import io.quorate.testkit.sim.Trace.What;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The cluster of one simulated world, and its phases. First faults are injected. Then they stop, and all pending
 * operations must complete and all nodes must agree. In some worlds all nodes then lose power at once or get damaged
 * disks, and must agree again.
 */
final class SimCluster {

    static final ClusterId NAME = new ClusterId("sim");

    /** The provider that identifies the simulated engine to the storage. It has no settings. */
    static final Provider PROVIDER = new Provider() {
        @Override
        public String name() {
            return "simulated";
        }

        @Override
        public String description() {
            return "runs in a simulated world";
        }
    };

    private static final long POLL_NANOS = 20_000_000;
    private static final long RESTART_NANOS = 5_000_000;

    private final SimOptions options;
    private final EngineExtension engines;
    private final RepairExtension repairs;
    private final long seed;
    private final World world;
    private final Oracle oracle;
    private final Membership members;
    private final List<SimNode> nodes = new ArrayList<>();

    private final SimNetwork network;
    private final SimWorkload workload;
    private final Nemesis nemesis;
    private final Operator operator;
    private final SimRandom random;
    private boolean faultsStopped;

    SimCluster(
            SimOptions options,
            long seed,
            World world,
            Function<SimCluster, EngineExtension> engines,
            Function<SimCluster, RepairExtension> repairs) {
        this.options = options;
        this.seed = seed;
        this.world = world;
        this.random = world.random.split("cluster");
        this.oracle = new Oracle(world);
        this.members = members(world.swarm.nodes);
        for (Member member : members.members()) {
            nodes.add(new SimNode(this, world, member.id()));
        }

        this.network = SimNetwork.between(world, nodes);
        this.workload = new SimWorkload(world, this, oracle, options);
        this.nemesis = new Nemesis(world, nodes, network, new LastNodeLoss(this));
        this.engines = engines.apply(this);
        this.repairs = repairs.apply(this);
        this.operator = new Operator(world, this, options.operated());
    }

    private static Membership members(int count) {
        List<Member> members = new ArrayList<>();
        for (int i = 1; i <= count; i++) {
            members.add(Member.voter(NodeId.of(i), "sim:" + i));
        }
        return Membership.initial(members);
    }

    int size() {
        return nodes.size();
    }

    SimNode node(int index) {
        return nodes.get(index);
    }

    List<SimNode> nodes() {
        return nodes;
    }

    World world() {
        return world;
    }

    EngineExtension engines() {
        return engines;
    }

    RepairExtension repairs() {
        return repairs;
    }

    SimNetwork network() {
        return network;
    }

    Nemesis nemesis() {
        return nemesis;
    }

    Membership members() {
        return members;
    }

    Oracle oracle() {
        return oracle;
    }

    SimOptions options() {
        return options;
    }

    /** Whether this world injects disk errors. */
    boolean disksFail() {
        return world.swarm.has(Fault.DISK_ERROR)
                || nodes.stream().anyMatch(node -> node.disk().isFull());
    }

    /**
     * @param rules the rules of liveness to check at the end
     * @param linkChecks the checks on ordered links; null for the hostile network
     */
    SimReport run(List<RecoveryRule> rules, @Nullable List<Consumer<SimCluster>> linkChecks) {
        Stopwatch watch = new Stopwatch();
        if (linkChecks != null) {
            network.useLinks();
        }
        begin();
        world.runUntil(options.turmoil().toNanos());
        if (!world.isBroken()) {
            stopFaults();
            converge("the faults stopped");
        }
        if (!world.isBroken() && random.chance(0.5)) {
            losePower();
            converge("all nodes lost power and restarted");
        }
        if (!world.isBroken() && repairs.damageAll()) {
            workload.closeAgain();
            operator.close();
            converge("the disks of all nodes were damaged");
        }
        for (RecoveryRule rule : rules) {
            if (!world.isBroken()) {
                new RecoveryCheck(this).check(rule);
            }
        }
        for (Consumer<SimCluster> check : linkChecks == null ? List.<Consumer<SimCluster>>of() : linkChecks) {
            if (!world.isBroken()) {
                check.accept(this);
            }
        }
        stopAll();
        checkHistory();
        return world.report(seed, watch);
    }

    /** Cuts the links between two nodes, in both directions. */
    void cut(SimNode one, SimNode other) {
        network.cut(one.index(), other.index(), true);
        network.cut(other.index(), one.index(), true);
    }

    SimWorkload workload() {
        return workload;
    }

    /**
     * The ID that a node's storage gets when it is opened. It differs at each boot, except under
     * {@link Fault#DISGUISE}.
     */
    UUID openingId(SimNode node) {
        long boot = world.swarm.has(Fault.DISGUISE) ? 0 : node.boots();
        return new UUID(seed, boot << 16 | node.id().value());
    }

    StorageContext storageContext(SimNode node) {
        return new StorageContext(
                NAME,
                node.id(),
                PROVIDER.name(),
                Path.of(node.disk().description()),
                Settings.of(
                        new WalStorageProvider(), Map.of("segment_bytes", Integer.toString(options.segmentBytes()))));
    }

    void died(SimNode node, SimProcess process) {
        workload.died(process);
        long downtime = faultsStopped ? RESTART_NANOS : random.exponential(world.swarm.downNanos);
        world.timeline.after(downtime, node::start);
    }

    private void begin() {
        if (world.trace.isEnabled()) {
            world.trace.log(-1, "a world of " + world.swarm);
        }
        long apart = random.chance(0.5) ? 0 : POLL_NANOS;
        for (SimNode node : nodes) {
            world.timeline.after(random.between(0, apart), node::start);
        }
        workload.start();
        nemesis.start();
        repairs.start();
        operator.start();
        engines.start();
    }

    boolean haveFaultsStopped() {
        return faultsStopped;
    }

    private void stopFaults() {
        faultsStopped = true;
        repairs.onFaultsStopped();
        world.trace.record(What.FAULT, -1, 0, 0);
        world.trace.log(-1, "the faults stop");
        nemesis.stopFaults();
        operator.close();
        network.stopFaults();
        workload.close();
        for (SimNode node : nodes) {
            node.stopFaults();
            world.timeline.after(RESTART_NANOS, node::start);
        }
    }

    private void losePower() {
        world.trace.log(-1, "all nodes lose power");
        for (SimNode node : nodes) {
            SimProcess process = node.process();
            if (process != null) {
                process.die(node.drawCrashMode());
            }
        }
        workload.closeAgain();
        operator.close();
    }

    private void converge(String since) {
        Duration timeout = options.convergence();
        long deadline = world.timeline.now() + timeout.toNanos();
        while (!world.isBroken() && !isConverged()) {
            if (world.timeline.now() >= deadline) {
                world.fail("no agreement " + timeout.toSeconds() + " s after " + since + describe());
            }
            world.runUntil(world.timeline.now() + POLL_NANOS);
            repairs.whileConverging();
        }
    }

    private boolean isConverged() {
        for (SimNode node : nodes) {
            SimProcess process = node.process();
            if (node.isLost()) {
                continue;
            }
            if (process == null || process.engineInUse() == null) {
                return false;
            }
            if (!oracle.isComplete(process.machineState())) {
                return false;
            }
        }
        return workload.isDone() && operator.isDone() && pendingGoal().isEmpty();
    }

    Optional<String> pendingGoal() {
        return world.application == null ? Optional.empty() : world.application.pendingGoal();
    }

    /** Checks that the history that the clients recorded is linearizable. */
    private void checkHistory() {
        if (!world.isBroken()) {
            world.stats.count(Metric.OPS_ORDERED, workload.history().size());
            workload.history()
                    .violation()
                    .ifPresent(text -> world.fail("what clients saw is not linearizable: " + text));
        }
    }

    private void stopAll() {
        for (SimNode node : nodes) {
            SimProcess process = node.process();
            if (process != null && !world.isBroken()) {
                process.stop();
            }
        }
    }

    String describe() {
        StringBuilder text = new StringBuilder();
        for (SimNode node : nodes) {
            SimProcess process = node.process();
            text.append("; node ").append(node.id()).append(": ");
            text.append(process == null ? "is down" : process.explain());
        }
        pendingGoal()
                .ifPresent(
                        goal -> text.append("; the servers have not reached: ").append(goal));
        return text.toString();
    }
}
