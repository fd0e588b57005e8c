package io.quorate.testkit.sim;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A world of bare {@linkplain Computer machines}: it has time, a network and faults, and leaves it to its user what
 * runs on the machines and what is checked. Internal.
 *
 * @hidden
 */
public final class Fleet {

    private static final long POLL_NANOS = 20_000_000;

    private final long seed;
    private final World world;
    private final Stopwatch watch = new Stopwatch();
    private List<? extends Computer> machines = List.of();
    private @Nullable SimNetwork network;
    private @Nullable Nemesis nemesis;
    private boolean haveFaultsStopped;

    /**
     * @param options has the number of machines and their faults
     * @param traceLines how many lines of the trace to keep, the newest ones
     */
    public Fleet(SimOptions options, long seed, int traceLines) {
        this.seed = seed;
        this.world = new World(options, seed, traceLines);
    }

    World world() {
        return world;
    }

    SimNetwork network() {
        return Objects.requireNonNull(network);
    }

    /** Connects the machines, in the order of their indexes, and begins to inject faults. */
    public void start(List<? extends Computer> all) {
        machines = all;
        network = SimNetwork.between(world, all);
        nemesis = new Nemesis(world, all, network, Nemesis.DiskLoss.NONE);
        nemesis.start();
    }

    /**
     * Connects the machines by ordered links, and injects no fault.
     *
     * @param roundTripNanos for each machine, the round trip to each
     * @param bytesPerSecond what each link carries in each direction
     * @param taskNanos the mean time of a task on a machine's lanes
     */
    public void startOnLinks(
            List<? extends Computer> all, List<List<Long>> roundTripNanos, long bytesPerSecond, long taskNanos) {
        machines = all;
        world.taskNanos = taskNanos;
        network = SimNetwork.between(world, all);
        network.useLinks(roundTripNanos, bytesPerSecond);
    }

    /** Injects no more faults, and ends those that last. */
    public void stopFaults() {
        haveFaultsStopped = true;
        log("the faults stop");
        Objects.requireNonNull(nemesis).stopFaults();
        network().stopFaults();
        machines.forEach(Computer::stopFaults);
    }

    public boolean haveFaultsStopped() {
        return haveFaultsStopped;
    }

    /** Whether this world injects the given kind of fault. */
    public boolean has(Fault fault) {
        return world.swarm.has(fault);
    }

    /** The mean time for which a crashed process stays down. */
    public long downNanos() {
        return world.swarm.downNanos;
    }

    /** The random stream of this world with the given name. */
    public SimRandom random(String name) {
        return world.random.split(name);
    }

    /** Nanoseconds since the beginning of the world. */
    public long now() {
        return world.timeline.now();
    }

    public void after(long delayNanos, Runnable task) {
        world.timeline.after(delayNanos, task);
    }

    /** Lets time pass until the goal is reached, but no longer than the limit. */
    public boolean runUntil(BooleanSupplier goal, Duration limit) {
        long deadline = now() + limit.toNanos();
        while (!world.isBroken() && now() < deadline) {
            if (goal.getAsBoolean()) {
                return true;
            }
            world.runUntil(now() + POLL_NANOS);
        }
        return false;
    }

    public void count(Metric metric) {
        world.stats.count(metric);
    }

    /** Adds a line to the trace. */
    public void log(String text) {
        world.trace.log(-1, text);
    }

    /** Fails the world, unless it has broken a rule before. */
    public void fail(String rule) {
        world.fail(rule);
    }

    public boolean isBroken() {
        return world.isBroken();
    }

    /** Ends the world. */
    public SimReport report() {
        return world.report(seed, watch);
    }
}
