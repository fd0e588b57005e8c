package io.quorate.testkit.sim;

import io.quorate.api.ConsensusError;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.Transport;
import io.quorate.runtime.host.LaneSource;
import io.quorate.runtime.platform.Disk;
import io.quorate.runtime.platform.Lanes;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The simulated process in which a {@link SimServer.Instance} runs. */
public final class SimHost {
    private final SimProcess process;
    private final SimCluster cluster;
    private final SimLanes lanes;

    SimHost(SimProcess process, SimCluster cluster) {
        this.process = process;
        this.cluster = cluster;
        this.lanes = new SimLanes(process, cluster.world(), process.random().split("server"));
    }

    public NodeId id() {
        return process.id();
    }

    /**
     * The process's transport, which is shared with the engine. The engine uses group 0, so listen on another group.
     */
    public Transport transport() {
        return process.transport();
    }

    /** Loses the arriving messages that meet a condition, also after the faults have stopped. */
    public void dropMessagesIf(Predicate<Envelope> condition) {
        process.dropMessagesIf(condition);
    }

    /** Runs a task after a delay by this node's clock, unless the process has ended by then. */
    public void after(long delayNanos, Runnable task) {
        lanes.loopAfter(delayNanos, task);
    }

    /** The monotonic clock of this node, which may run fast or slow. */
    public long nanoTime() {
        return lanes.nanoTime();
    }

    /**
     * The serial executors (lanes) for code that runs in the process next to the engine. They stop with the process.
     */
    public Lanes lanes() {
        return lanes;
    }

    /**
     * A context for code that runs in the process next to the engine. Its storage keeps nothing but metadata records,
     * and those only until the process ends.
     */
    public EngineContext context(StateMachine machine, EngineLimits limits) {
        return new EngineContext(
                SimCluster.NAME,
                0,
                0,
                id(),
                cluster.members(),
                transport(),
                new NotesInMemory(),
                machine,
                limits,
                Settings.defaults(SimCluster.PROVIDER),
                random("context").nextLong());
    }

    /** A source of further serial executors (lanes), for a node that runs many groups. They stop with the process. */
    public LaneSource laneSource() {
        return new LaneSource() {
            @Override
            public Lanes lanes() {
                return process.newLanes();
            }

            @Override
            public Lanes blockingLanes() {
                return process.newLanes();
            }

            @Override
            public Lanes ownLanes(String purpose) {
                return process.newLanes();
            }

            @Override
            public void close() {}
        };
    }

    /** A separate directory on the node's disk. All faults of that disk affect it too. */
    public Disk folder() {
        return new DiskFolder(process.node().disk());
    }

    /** Copies the durable files of the {@link #folder}. */
    public SimDisk.Image copyFolder() {
        return process.node().disk().image();
    }

    /** Replaces the files of the {@link #folder}. Call it only in {@link SimServer#boot}. */
    public void replaceFolder(SimDisk.Image copy) {
        process.node().disk().restore(copy, DiskFolder::contains);
    }

    /** Flips a bit in one of the files of the {@link #folder}, if it has any. */
    public void damageFolder(SimRandom random) {
        SimDisk disk = process.node().disk();
        List<String> names = disk.names().stream().filter(DiskFolder::contains).toList();
        if (!names.isEmpty()) {
            String name = names.get(random.below(names.size()));
            log("a bit of '" + name + "' flips");
            process.node().markDamaged();
            disk.damage(name, random, false);
        }
    }

    /** A new serial executor whose tasks take as long as a disk sync, for a log in the {@link #folder}. */
    public Executor newDiskLane() {
        return process.newDiskLane();
    }

    /** The ID of this boot, for opening a storage. */
    public UUID opening() {
        return cluster.openingId(process.node());
    }

    /** All nodes of the world. */
    public List<Member> nodes() {
        return cluster.members().members();
    }

    /** Whether this world injects the given kind of fault. */
    public boolean has(Fault fault) {
        return cluster.world().swarm.has(fault);
    }

    /** Whether this node's disk was ever damaged. */
    public boolean isDamaged() {
        return process.node().isDamaged();
    }

    /** Whether this node's disk was ever replaced by an empty one or an old copy. */
    public boolean isReplaced() {
        return process.node().isReplaced();
    }

    /** Whether a node stays down permanently, because its disk is damaged or was replaced. */
    public boolean isLost(NodeId node) {
        return cluster.node(node.value() - 1).isLost();
    }

    /**
     * Ends the process after the running task, as an engine's failure does. The simulation fails unless a disk fault
     * explains the error.
     */
    public void stopFor(ConsensusError error) {
        cluster.world().timeline.after(1, () -> process.ended(error));
    }

    /** Adds a line to the world's trace. */
    public void log(String text) {
        process.node().log(text);
    }

    /** Sets how long each node of the world takes to apply a command. It is 0 at first. */
    public void setApplyCost(Duration perCommand) {
        cluster.world().commandNanos = perCommand.toNanos();
    }

    /** Whether the process has crashed or stopped. */
    public boolean isDead() {
        return process.isDead();
    }

    /** Whether some node stays down permanently, because its disk was damaged or replaced. */
    public boolean isAnyNodeLost() {
        return cluster.nodes().stream().anyMatch(SimNode::isLost);
    }

    /** A random stream of this process. */
    public SimRandom random(String name) {
        return process.random().split(name);
    }

    /** Fails the simulated run, and reports {@code rule} as the rule that was broken. */
    public void fail(String rule) {
        cluster.world().fail(rule);
    }

    /** The virtual time since the world began, unaffected by the drift of this node's clock. */
    public long worldMillis() {
        return TimeUnit.NANOSECONDS.toMillis(cluster.world().timeline.now());
    }

    public boolean haveFaultsStopped() {
        return cluster.haveFaultsStopped();
    }

    /** Ends the process within the running task, and returns what that task must throw. Its node boots again. */
    public Error crash() {
        process.die(CrashMode.KEEP_ALL);
        return new SimulatedCrash();
    }

    /** Shuts the process down after the running task. Its node boots again. */
    public void restart() {
        cluster.world().timeline.after(1, process::stop);
    }
}
