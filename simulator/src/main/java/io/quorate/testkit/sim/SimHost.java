package io.quorate.testkit.sim;

import io.quorate.api.EngineContext;
import io.quorate.api.EngineLimits;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.StateMachine;
import io.quorate.api.Transport;
import io.quorate.runtime.host.Lanes;
import java.util.concurrent.TimeUnit;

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

    /** The transport that the engine uses too. Listen on a group other than 0. */
    public Transport transport() {
        return process.transport();
    }

    /** Runs a task after a delay by this node's clock, unless the process has ended by then. */
    public void after(long delayNanos, Runnable task) {
        lanes.loopAfter(delayNanos, task);
    }

    /** The monotonic clock of this node, which may run fast or slow. */
    public long nanoTime() {
        return lanes.nanoTime();
    }

    /** Lanes for the code beside the engine. They stop with the process. */
    public Lanes lanes() {
        return lanes;
    }

    /**
     * A context for code beside the engine. Its storage keeps nothing but metadata records, and
     * those only until the process ends.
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

    /** Whether the process has crashed or stopped. */
    public boolean isDead() {
        return process.isDead();
    }

    /** Whether some node stays down for good, because of a damaged disk. */
    public boolean isAnyNodeLost() {
        return cluster.nodes().stream().anyMatch(SimNode::isLost);
    }

    /** A random stream of this process. */
    public SimRandom random(String name) {
        return process.random().split(name);
    }

    /** Ends the world with a broken rule. */
    public void fail(String rule) {
        cluster.world().fail(rule);
    }

    /** The true time since the world began. */
    public long worldMillis() {
        return TimeUnit.NANOSECONDS.toMillis(cluster.world().timeline.now());
    }

    public boolean haveFaultsStopped() {
        return cluster.haveFaultsStopped();
    }

    /** Shuts the process down after the running task. Its node boots again. */
    public void restart() {
        cluster.world().timeline.after(1, process::stop);
    }
}
