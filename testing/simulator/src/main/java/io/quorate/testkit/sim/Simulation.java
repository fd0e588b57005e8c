package io.quorate.testkit.sim;

import io.quorate.api.Capability;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.LogFormat;
import io.quorate.runtime.CoreFactory;
import io.quorate.runtime.MessageCodec;
import io.quorate.runtime.ProtocolCore;
import io.quorate.runtime.host.EngineSpec;
import io.quorate.runtime.host.ReplicaEngine;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs clusters of one protocol in simulated worlds: the real host and the real write-ahead log, with a simulated
 * network, disks and clocks. A world is one simulated run, which its seed determines completely.
 *
 * <p>Immutable. A world runs in one thread.
 *
 * @param <M> the protocol's messages
 */
public final class Simulation<M> {

    private static final int TRACE_LINES = 250;

    private final SimOptions options;
    private final CoreFactory<M> cores;
    private final MessageCodec<M> codec;
    private final Supplier<? extends ClusterInvariant<M>> invariants;
    private final @Nullable EngineChanges changes;
    private final @Nullable Supplier<? extends SimApplication> applications;
    private final @Nullable LogFormat format;
    private final List<RecoveryRule> rules;

    /** Null for the hostile network. */
    private final @Nullable List<Consumer<SimCluster>> linkChecks;

    private Simulation(
            SimOptions options,
            CoreFactory<M> cores,
            MessageCodec<M> codec,
            Supplier<? extends ClusterInvariant<M>> invariants,
            @Nullable EngineChanges changes,
            @Nullable Supplier<? extends SimApplication> applications,
            @Nullable LogFormat format,
            List<RecoveryRule> rules,
            @Nullable List<Consumer<SimCluster>> linkChecks) {
        this.linkChecks = linkChecks;
        this.options = options;
        this.cores = cores;
        this.codec = codec;
        this.invariants = invariants;
        this.changes = changes;
        this.applications = applications;
        this.format = format;
        this.rules = rules;
    }

    /** Creates a simulation of the protocol that {@code cores} run. */
    public static <M> Simulation<M> of(SimOptions options, CoreFactory<M> cores, MessageCodec<M> codec) {
        return new Simulation<>(
                options, cores, codec, () -> (stepped, cluster) -> {}, null, null, null, List.of(), null);
    }

    /**
     * Returns this simulation with engines that are changed while the group runs. Clients and state machines are then
     * checked, but cores are not.
     *
     * @param changes the engines to change between, including this protocol's
     */
    public Simulation<M> changing(EngineChanges changes) {
        return new Simulation<>(options, cores, codec, invariants, changes, applications, format, rules, linkChecks);
    }

    /**
     * Returns this simulation with a real state machine on every node. Its commands pass through the log, and its state
     * through snapshots and crashes. All replicas must have equal results and states.
     */
    public Simulation<M> running(Supplier<? extends SimApplication> eachWorld) {
        return new Simulation<>(options, cores, codec, invariants, changes, eachWorld, format, rules, linkChecks);
    }

    /** Returns this simulation with more damage to the disks, and with nodes that repair it. */
    public Simulation<M> repairing(LogFormat records) {
        return new Simulation<>(options, cores, codec, invariants, changes, applications, records, rules, linkChecks);
    }

    /** Returns this simulation with nodes that stay down once their engine's files are damaged. */
    public Simulation<M> withoutRepair() {
        return new Simulation<>(options, cores, codec, invariants, changes, applications, null, rules, linkChecks);
    }

    /** Returns this simulation with the given liveness check at the end of each world. */
    public Simulation<M> recovering(RecoveryRule rule) {
        return new Simulation<>(
                options, cores, codec, invariants, changes, applications, format, List.of(rule), linkChecks);
    }

    /**
     * Returns this simulation on ordered links instead of the hostile network. Each world draws round trips of 0.1 to
     * 600 ms, and a bandwidth of 1 Mbit/s to 1 Gbit/s. Its connections lose messages only when they break, and a
     * process that ends closes them.
     *
     * @param checked the rules to check at the end of each world, which need all nodes to have survived its faults
     */
    public Simulation<M> onLinks(LinkRule... checked) {
        return checkingLinks(Stream.of(checked)
                .<Consumer<SimCluster>>map(rule -> cluster -> new LinkCheck(cluster).check(rule))
                .toList());
    }

    /**
     * Returns this simulation {@linkplain #onLinks on ordered links}. At the end of each world, a follower misses
     * 11,000 commands, and must get a large snapshot. That must fill its link, cross it once, and keep the queue before
     * it shorter than about a round trip.
     */
    public Simulation<M> transferringASnapshot() {
        return checkingLinks(List.of(cluster -> new TransferCheck(cluster).check()));
    }

    /**
     * Returns this simulation {@linkplain #onLinks on ordered links}, with five nodes. At the end of each world, the
     * condition begins, and an operator asks a follower for the operation. That must succeed in bounded time, and
     * writes may pause only for a bounded time. The limits suit election timeouts of up to a second. All nodes must
     * have survived the world's faults.
     */
    public Simulation<M> operating(GroupOperation operation, LastingCondition condition) {
        return checkingOperations(cluster -> OperationCheck.check(cluster, operation, condition));
    }

    /**
     * As {@link #operating(GroupOperation, LastingCondition)}, for a group of the {@link SimServer} that this
     * simulation is {@linkplain #running running}. The condition and the load concern that group.
     */
    public Simulation<M> operating(OperatedGroup group, LastingCondition condition) {
        return checkingOperations(cluster -> OperationCheck.check(cluster, group, condition));
    }

    /**
     * As {@link #operating(GroupOperation, LastingCondition)}, but the operator asks to promote a learner that falls
     * further and further behind, which must not succeed.
     */
    public Simulation<M> promotingALearnerThatFallsBehind() {
        return checkingOperations(OperationCheck::checkLearnerBehind);
    }

    private Simulation<M> checkingOperations(Consumer<SimCluster> check) {
        return withOptions(options.withNodes(5, 5)).checkingLinks(List.of(check));
    }

    private Simulation<M> checkingLinks(List<Consumer<SimCluster>> checks) {
        return new Simulation<>(options, cores, codec, invariants, changes, applications, format, rules, checks);
    }

    /** Returns this simulation with other options. */
    public Simulation<M> withOptions(SimOptions others) {
        return new Simulation<>(others, cores, codec, invariants, changes, applications, format, rules, linkChecks);
    }

    /** Returns this simulation with these faults in every world, at their highest rates. */
    public Simulation<M> harshly(Set<Fault> faults) {
        return new Simulation<>(
                options.withFaults(faults).harshly(),
                cores,
                codec,
                invariants,
                changes,
                applications,
                format,
                rules,
                linkChecks);
    }

    /**
     * Creates the real engine host on simulated executors. It runs the protocol's core after passing it through
     * {@code wrapper}.
     */
    ConsensusEngine engine(String name, UnaryOperator<ProtocolCore<M>> wrapper, EngineContext context, SimLanes lanes) {
        EngineSpec<M> spec = new EngineSpec<>(
                name,
                options.leases()
                        ? EnumSet.allOf(Capability.class)
                        : EnumSet.complementOf(EnumSet.of(Capability.LEASE_READ)),
                core -> wrapper.apply(cores.create(core)),
                codec,
                1 << 10,
                options.tick());
        return ReplicaEngine.onLanes(spec, context, lanes);
    }

    /** Returns this simulation with the protocol's invariant; {@code eachWorld} creates an instance for each world. */
    public Simulation<M> withInvariant(Supplier<? extends ClusterInvariant<M>> eachWorld) {
        return new Simulation<>(options, cores, codec, eachWorld, changes, applications, format, rules, linkChecks);
    }

    /** Runs the world of {@code seed} to its end, or until it breaks a rule. */
    public SimReport run(long seed) {
        return world(seed, 0).run(rules, linkChecks);
    }

    /**
     * Like {@link #run}, with a trace.
     *
     * @param linesMax how many lines to keep, the newest ones
     */
    public SimReport trace(long seed, int linesMax) {
        return world(seed, linesMax).run(rules, linkChecks);
    }

    /**
     * Runs the worlds of {@code count} seeds from {@code firstSeed} on.
     *
     * @param count at least 1
     * @return the sum of their statistics
     * @throws IllegalArgumentException if there is no world to check
     * @throws SimulationFailure at the first world that breaks a rule
     */
    public SimStats check(long firstSeed, int count) {
        if (count < 1) {
            throw new IllegalArgumentException("a check of " + count + " worlds proves nothing; it needs at least 1");
        }
        SimStats sum = new SimStats();
        for (long seed = firstSeed; seed < firstSeed + count; seed++) {
            SimReport report = run(seed);
            if (report.failure().isPresent()) {
                throw failure(seed, report.failure().get());
            }
            sum.add(report.stats());
        }
        return sum;
    }

    private SimulationFailure failure(long seed, String rule) {
        SimCluster again = world(seed, TRACE_LINES);
        List<String> trace = again.run(rules, linkChecks).trace();
        String message =
                "seed " + seed + ": " + rule + System.lineSeparator() + String.join(System.lineSeparator(), trace);
        return new SimulationFailure(seed, message, again.world().cause());
    }

    private SimCluster world(long seed, int linesMax) {
        World world = new World(options, seed, linesMax, applications == null ? null : applications.get());
        return new SimCluster(
                options,
                seed,
                world,
                cluster -> changes == null
                        ? new FixedEngine<>(cluster, this, invariants.get())
                        : new ChangingEngines(cluster, changes),
                cluster -> format == null ? RepairExtension.NONE : new DiskDamage(cluster, format));
    }
}
