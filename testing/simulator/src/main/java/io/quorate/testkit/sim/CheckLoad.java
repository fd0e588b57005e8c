package io.quorate.testkit.sim;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.ProposalResult;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The writes with which a check loads a cluster that has converged. */
final class CheckLoad {

    static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final long SETTLE_NANOS = 5_000_000_000L;
    private static final long STEP_NANOS = 1_000_000;

    private final SimCluster cluster;
    private final World world;
    private final Oracle oracle;
    private int outstanding;
    private int failures;
    private long writtenBytes;
    private int lastBegun = -1;
    private int lastAcknowledged = -1;
    private long lastSuccessNanos;
    private long longestPauseNanos;

    /** Counts the starts and stops, so that the timer of an earlier load does nothing. */
    private int loads;

    /** The group that gets the writes instead of the simulator's own. */
    private Optional<OperatedGroup> other = Optional.empty();

    CheckLoad(SimCluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world();
        this.oracle = cluster.oracle();
    }

    /** Lets the writes of {@link #start} go to a server's group. */
    void redirect(OperatedGroup group) {
        other = Optional.of(group);
    }

    /** The writes without an outcome. */
    int outstanding() {
        return outstanding;
    }

    /** The writes that were refused, or whose outcome is unknown. */
    int failures() {
        return failures;
    }

    /** The size of all commands that were proposed in the simulator's own group. */
    long writtenBytes() {
        return writtenBytes;
    }

    /** Returns a test of whether a write that begins after this call has been acknowledged. */
    BooleanSupplier nextSuccess() {
        int before = lastBegun;
        return () -> lastAcknowledged > before;
    }

    /** The longest time without an acknowledged write since the last {@link #start}. */
    long longestPauseNanos() {
        return Math.max(longestPauseNanos, world.timeline.now() - lastSuccessNanos);
    }

    /** The time of one round trip and a slow sync, on ordered links. */
    long stepNanos() {
        return Objects.requireNonNull(world.links).roundTripNanosMax() + 3 * world.swarm.syncNanos;
    }

    void pass(long nanos) {
        world.runUntil(world.timeline.now() + nanos);
    }

    /**
     * Waits until all nodes have a new command, and what earlier faults have set off is over.
     *
     * @return the leader; empty if the world has failed
     */
    Optional<SimProcess> settle() {
        pass(SETTLE_NANOS);
        await("no node leads", PATIENCE, () -> leader() != null);
        long before = oracle.size();
        write(Integer.BYTES);
        await(
                "the nodes do not agree on healthy links",
                PATIENCE,
                () -> oracle.lastCommand() > before && haveAllCaughtUp());
        if (leader() == null) {
            world.fail("no node leads on healthy links" + cluster.describe());
        }
        return Optional.ofNullable(leader()).filter(any -> !world.isBroken());
    }

    boolean haveAllCaughtUp() {
        return cluster.nodes().stream()
                .map(SimNode::process)
                .allMatch(process -> process != null && process.machineState().position() >= oracle.lastCommand());
    }

    void stop() {
        loads++;
    }

    /** Runs the world until a goal is reached, and fails it at the limit. */
    void await(String broken, Duration limit, BooleanSupplier isDone) {
        long deadline = world.timeline.now() + limit.toNanos();
        while (!world.isBroken() && !isDone.getAsBoolean()) {
            if (world.timeline.now() >= deadline) {
                world.fail(broken + " within " + limit.toMillis() + " ms" + cluster.describe());
            }
            world.runUntil(world.timeline.now() + STEP_NANOS);
        }
    }

    /** Writes at intervals, until {@link #stop}. */
    void start(long intervalNanos) {
        start(intervalNanos, Integer.BYTES);
    }

    void start(long intervalNanos, int bytes) {
        lastSuccessNanos = world.timeline.now();
        longestPauseNanos = 0;
        writeEvery(intervalNanos, bytes, ++loads);
    }

    private void writeEvery(long intervalNanos, int bytes, int load) {
        if (load == loads) {
            other.ifPresentOrElse(group -> write(group, bytes), () -> write(bytes));
            world.timeline.after(intervalNanos, () -> writeEvery(intervalNanos, bytes, load));
        }
    }

    /** The process that leads the newest epoch, if any does. */
    @Nullable
    SimProcess leader() {
        SimProcess newest = null;
        long epoch = -1;
        for (SimNode node : cluster.nodes()) {
            ConsensusEngine engine = node.engine();
            if (engine != null && engine.status().leading() && engine.status().epoch() > epoch) {
                newest = node.process();
                epoch = engine.status().epoch();
            }
        }
        return newest;
    }

    /** Proposes a command at the leader, if there is one. The oracle checks its outcome. */
    void write(int bytes) {
        SimProcess at = leader();
        ConsensusEngine engine = at == null ? null : at.engineInUse();
        if (at == null || engine == null) {
            return;
        }
        int operation = oracle.invoke();
        lastBegun = operation;
        Bytes command = cluster.workload().command(operation, bytes);
        outstanding++;
        writtenBytes += command.size();
        at.run(() -> engine.propose(command).thenAccept(result -> onResult(at, operation, result)));
    }

    private void write(OperatedGroup group, int bytes) {
        SimProcess at =
                group.leader().map(id -> cluster.node(id.value() - 1).process()).orElse(null);
        if (at != null) {
            int operation = ++lastBegun;
            at.run(() -> group.write(at.id(), bytes).thenRun(() -> onAcknowledged(operation)));
        }
    }

    private void onAcknowledged(int operation) {
        lastAcknowledged = Math.max(lastAcknowledged, operation);
        longestPauseNanos = longestPauseNanos();
        lastSuccessNanos = world.timeline.now();
    }

    private void onResult(SimProcess at, int operation, ProposalResult result) {
        outstanding--;

        if (result instanceof ProposalResult.Decided decided) {
            onAcknowledged(operation);
            oracle.acknowledge(at.node().index(), operation, decided.position(), decided.result());
        } else if (result instanceof ProposalResult.Refused) {
            failures++;
            oracle.refuse(at.node().index(), operation);
        } else {
            failures++;
            oracle.leaveOpen(operation);
        }
    }
}
