package io.quorate.raft;

import static io.quorate.raft.RaftSimulation.LEASE_PERCENT;
import static io.quorate.raft.RaftSimulation.USUAL;
import static io.quorate.raft.RaftSimulation.config;

import io.quorate.raft.core.RaftConfig;
import io.quorate.raft.core.RaftMessage;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.OneElectionPerLife;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.Simulation;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Worlds that aim at particular faults, in which planted bugs are likely to show. */
public final class RaftScenarios {

    /** Elections after 50 to 70 ms without pre-vote: many of them, often two at once. */
    private static final RaftConfig FRANTIC = config(1, 5, 7, false, 4, 1, 400, 40);

    /** As frantic, and entries travel one by one, each when the one before it was confirmed. */
    private static final RaftConfig TRICKLING = config(1, 5, 7, false, 1, 1, 400, 40);

    /** Leases that are nearly as long as elections take at least. */
    private static final RaftConfig LEASING =
            config(2, 20, 22, true, 4, 400, 400, 40).withLeases(LEASE_PERCENT);

    /** As frantic as possible with pre-vote and check-quorum. */
    private static final RaftConfig RESTLESS = config(1, 5, 7, true, 4, 1, 400, 40);

    /** Worlds in which some kinds of mistakes are likely. */
    enum Mix {
        /** A bit of everything. */
        USUAL,
        /** Frantic elections of nodes that crash and lose what they did not sync. */
        ELECTIONS,
        /** Frantic elections of nodes that are often cut off: logs that differ. */
        FORKS,
        /** Logs that differ, and are brought together one entry at a time. */
        TRICKLE,
        /** Frantic elections, and very old messages. */
        ECHOES,
        /** Leaders that are cut off or asleep, and do not know that others lead. */
        DEPOSED,
        /** The same, with very old messages and many reads. */
        OUTDATED,
        /** Members that come and go while leaders do. */
        REMOVALS,
        /** Reads under leases of leaders that are cut off, with wrong clocks. */
        LEASES
    }

    private RaftScenarios() {}

    /** Runs a world, and returns the rule that it breaks. By names, for another class loader. */
    public static Optional<String> brokenRule(long seed, String mix) {
        return of(seed, Mix.valueOf(mix)).run(seed).failure();
    }

    static Simulation<RaftMessage> of(long seed, Mix mix) {
        SimOptions options = SimOptions.DEFAULT.withNodes(3, 3).withOperationsPerSecond(100);
        return switch (mix) {
            case USUAL -> RaftSimulation.of(seed);
            case ELECTIONS ->
                RaftSimulation.of(
                        options.withFaults(EnumSet.of(Fault.CRASH, Fault.POWER_LOSS, Fault.LOSS))
                                .harshly(),
                        FRANTIC);
            case FORKS ->
                RaftSimulation.of(
                        options.withNodes(3, 5)
                                .withFaults(EnumSet.of(Fault.CRASH, Fault.PARTITION, Fault.LOSS))
                                .harshly(),
                        FRANTIC);
            case TRICKLE ->
                RaftSimulation.of(
                        options.withFaults(EnumSet.of(Fault.CRASH, Fault.PARTITION, Fault.DELAY, Fault.LOSS))
                                .harshly(),
                        TRICKLING);
            case ECHOES ->
                RaftSimulation.of(
                        options.withFaults(EnumSet.of(
                                        Fault.CRASH,
                                        Fault.REPLAY,
                                        Fault.DUPLICATION,
                                        Fault.DELAY,
                                        Fault.CLOG,
                                        Fault.PARTITION))
                                .harshly(),
                        FRANTIC);
            case DEPOSED ->
                RaftSimulation.of(
                        options.withFaults(EnumSet.of(
                                        Fault.PARTITION, Fault.ONE_WAY_CUT, Fault.CLOG, Fault.PAUSE, Fault.DELAY))
                                .harshly(),
                        FRANTIC);
            case OUTDATED ->
                RaftSimulation.of(
                        options.withFaults(EnumSet.of(Fault.PARTITION, Fault.ONE_WAY_CUT, Fault.REPLAY))
                                .harshly()
                                .withOperationsPerSecond(400),
                        FRANTIC);
            case REMOVALS ->
                RaftSimulation.of(
                        options.withNodes(5, 5)
                                .withFaults(EnumSet.of(Fault.CRASH, Fault.PARTITION))
                                .harshly()
                                .withOperator(),
                        RESTLESS);
            case LEASES ->
                RaftSimulation.of(
                        options.withFaults(
                                        EnumSet.of(Fault.CLOCK_RATE, Fault.PARTITION, Fault.ONE_WAY_CUT, Fault.PAUSE))
                                .harshly()
                                .withOperationsPerSecond(300)
                                .withLeases(),
                        LEASING);
        };
    }

    /**
     * One node's disk is replaced now and then.
     *
     * @param disguised whether the other nodes cannot notice it
     */
    static Simulation<RaftMessage> amnesia(boolean disguised) {
        EnumSet<Fault> faults = EnumSet.of(Fault.AMNESIA, Fault.CRASH, Fault.LOSS);
        if (disguised) {
            faults.add(Fault.DISGUISE);
        }
        SimOptions options = SimOptions.DEFAULT.withNodes(3, 5).withOperationsPerSecond(100);
        return RaftSimulation.of(options.withFaults(faults).harshly(), USUAL);
    }

    /** One node alone, whose syncs take longer than nodes wait for a leader. */
    static Simulation<RaftMessage> aloneOnASlowDisk() {
        SimOptions options = SimOptions.DEFAULT.withNodes(1, 1).withFaults(Set.of(Fault.SLOW_DISK));
        return RaftSimulation.of(options.harshly(), USUAL).withInvariant(OneElectionPerLife::new);
    }
}
