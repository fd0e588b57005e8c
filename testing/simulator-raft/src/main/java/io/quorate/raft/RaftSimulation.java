package io.quorate.raft;

import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.raft.core.RaftConfig;
import io.quorate.raft.core.RaftCore;
import io.quorate.raft.core.RaftInvariant;
import io.quorate.raft.core.RaftLogFormat;
import io.quorate.raft.core.RaftMessage;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.Simulation;
import java.util.function.Function;

/** Raft nodes in simulated worlds, with small limits so that much happens in little time. */
public final class RaftSimulation {

    /** The share of a lease that is safe to use if one clock is 20 % too fast and another 20 % too slow. */
    static final int LEASE_PERCENT = 66;

    /** The priority of each node, from node 1 on, in the worlds where they differ. */
    private static final int[] PRIORITIES = {60, 100, 30, 1, 80, 50, 100};

    /** Ticks of 10 ms: heartbeats after 20 ms, elections after 120 to 240 ms. */
    static final RaftConfig USUAL = config(true, 400, 60, 10).withLeases(LEASE_PERCENT);

    /**
     * Raft as in the paper: no pre-vote, no check-quorum, and one entry in each message. No node is removed, since
     * without pre-vote it could disrupt the others.
     */
    private static final RaftConfig PLAIN = config(false, 1, 60, 10);

    /** The log is compacted early, so followers often need a snapshot. */
    private static final RaftConfig SHORT_LOG = config(true, 400, 12, 1);

    private static RaftConfig config(boolean preVote, int batchBytesMax, int snapshotEntries, int keptEntries) {
        return config(2, 12, 24, preVote, 4, batchBytesMax, snapshotEntries, keptEntries);
    }

    static RaftConfig config(
            int heartbeat,
            int electionMin,
            int electionMax,
            boolean preVote,
            int inflightMessagesMax,
            int batchBytesMax,
            int snapshotEntries,
            int keptEntries) {
        return new RaftConfig(
                new RaftConfig.Timing(heartbeat, electionMin, electionMax, 100),
                new RaftConfig.Elections(preVote, preVote, 100, 0),
                new RaftConfig.Flow(batchBytesMax, inflightMessagesMax, 1_000, 8_000, 4_000),
                new RaftConfig.Retention(1_500, snapshotEntries, keptEntries));
    }

    private RaftSimulation() {}

    static Simulation<RaftMessage> of(SimOptions options, RaftConfig config) {
        return of(options, id -> config);
    }

    private static Simulation<RaftMessage> of(SimOptions options, Function<NodeId, RaftConfig> configs) {
        return Simulation.of(options, context -> new RaftCore(context, configs.apply(context.self())), new RaftCodec())
                .withInvariant(RaftInvariant::new);
    }

    /** The simulation for a seed. The seed also selects the configuration of the nodes. */
    static Simulation<RaftMessage> of(long seed) {
        return of(seed, SimRequest.ANY);
    }

    static Simulation<RaftMessage> of(long seed, SimRequest request) {
        RaftConfig config = seed % 3 == 0 ? PLAIN : seed % 3 == 1 ? SHORT_LOG : USUAL;
        boolean operated = seed % 3 != 0 && seed % 4 != 0;
        SimOptions usual = (seed % 7 >= 5 ? SimOptions.DEFAULT.withDistance() : SimOptions.DEFAULT).withNodes(1, 7);
        SimOptions options = request.applyTo(config.elections().leasePercent() > 0 ? usual.withLeases() : usual);
        Function<NodeId, RaftConfig> configs =
                id -> seed % 4 == 3 ? config.withPriority(PRIORITIES[(id.value() - 1) % PRIORITIES.length]) : config;
        return of(operated ? options.withOperator() : options, configs).repairing(new RaftLogFormat());
    }

    /** A simulation of the engine with its default settings. */
    public static Simulation<RaftMessage> withDefaults(SimOptions options) {
        RaftConfig config = RaftSettings.config(Settings.defaults(new RaftEngineProvider()), 8 << 20);
        return of(options, config);
    }
}
