package io.quorate.paxos;

import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.paxos.core.PaxosConfig;
import io.quorate.paxos.core.PaxosCore;
import io.quorate.paxos.core.PaxosInvariant;
import io.quorate.paxos.core.PaxosLogFormat;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.paxos.core.WitnessedCore;
import io.quorate.runtime.CoreFactory;
import io.quorate.runtime.CoreFactory.CoreContext;
import io.quorate.runtime.core.CatchUpLog;
import io.quorate.runtime.core.Priority;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Paxos nodes in simulated worlds, with small limits so that much happens in little time. */
public final class PaxosSimulation {

    /** The quorum system of a world. With too few voters for it, majorities are used. */
    enum Kind {
        MAJORITY,
        /** Flexible Paxos: a large prepare quorum, and an accept quorum of two. */
        SIMPLE,
        /** An even number of voters, half of which form an accept quorum. */
        EVEN,
        /** A grid of two rows. With five or seven nodes, the last one starts as a learner. */
        GRID,
        /** The first voter has the weight 3, and the others 1. */
        WEIGHTED
    }

    private static final int[] SIZES = {3, 5, 4, 3, 6, 7, 3, 5};

    /** The leader priority of each node, from node 1 on. */
    private static final int[] PRIORITIES = {60, 100, 30, 0, 80, 50, 1};

    /** The share of a lease that is safe to use if one clock is 20 % too fast and another 20 % too slow. */
    static final int LEASE_PERCENT = 66;

    private PaxosSimulation() {}

    /** Ticks of 10 ms: heartbeats after 20 ms, elections after 120 to 240 ms. */
    static PaxosConfig config() {
        return new PaxosConfig(
                2, 12, "majority", 16, 4_000, 400, 1_500, 4_000, 60, 10, CatchUpLog.BYTES_MAX, Priority.MAX, 0);
    }

    /** The settings of the nodes in this seed's world: some have leases, some differ in priority. */
    private static Function<NodeId, PaxosConfig> configs(long seed, boolean operated) {
        PaxosConfig usual = seed % 2 == 0 ? config().withLeases(LEASE_PERCENT) : config();
        if (seed % 4 < 2) {
            return id -> usual;
        }
        return id -> usual.withPriority(priority(id.value(), operated));
    }

    /**
     * A node's leader priority. With an operator it is at least 1, since any node may become the only voter and must
     * then be able to lead.
     */
    private static int priority(int node, boolean operated) {
        int priority = PRIORITIES[(node - 1) % PRIORITIES.length];
        return operated ? Math.max(1, priority) : priority;
    }

    /** The simulation for a seed. Unless the request names the quorums, the seed selects them. */
    static Simulation<PaxosMessage> of(long seed, SimRequest request) {
        String quorum = request.quorum();
        Kind kind = Kind.values()[(int) Math.floorMod(seed, (long) Kind.values().length)];
        int nodes = request.nodes() != null ? request.nodes() : nodes(seed / Kind.values().length);
        SimOptions usual = seed % 7 >= 5 ? SimOptions.DEFAULT.withDistance() : SimOptions.DEFAULT;
        SimOptions options = request.applyTo(usual).withNodes(nodes, nodes);
        if (quorum == null) {
            return of(seed, options, kind);
        }
        Function<NodeId, PaxosConfig> configs = configs(seed, false);
        return of(
                        leased(options, seed),
                        context -> new WitnessedCore(context, configs.apply(context.self()), voters -> quorum))
                .repairing(new PaxosLogFormat());
    }

    /** The simulation for a seed, with this kind of quorums. */
    static Simulation<PaxosMessage> of(long seed, Kind kind) {
        int nodes = nodes(seed);
        SimOptions options = SimOptions.DEFAULT.withNodes(nodes, nodes);
        return of(seed, options, kind);
    }

    private static Simulation<PaxosMessage> of(long seed, SimOptions options, Kind kind) {
        SimOptions operated = leased(operated(options, seed), seed);
        Function<NodeId, PaxosConfig> configs = configs(seed, operated.operated());
        return of(operated, context -> core(kind, configs, context)).repairing(new PaxosLogFormat());
    }

    static Simulation<PaxosMessage> of(SimOptions options, CoreFactory<PaxosMessage> cores) {
        return Simulation.of(options, cores, new PaxosCodec()).withInvariant(PaxosInvariant::new);
    }

    private static SimOptions leased(SimOptions options, long seed) {
        return seed % 2 == 0 ? options.withLeases() : options;
    }

    /** Adds a simulated operator, who changes members and transfers leadership, for two seeds in three. */
    static SimOptions operated(SimOptions options, long seed) {
        return seed % 3 == 0 ? options : options.withOperator();
    }

    private static int nodes(long seed) {
        return SIZES[(int) Math.floorMod(seed, (long) SIZES.length)];
    }

    private static WitnessedCore core(Kind kind, Function<NodeId, PaxosConfig> configs, CoreContext context) {
        List<Member> members = new ArrayList<>(context.initialMembers().members());
        if (kind == Kind.GRID && members.size() > 4 && members.size() % 2 == 1) {
            Member last = members.remove(members.size() - 1);
            members.add(new Member(last.id(), last.address(), "", Member.Role.LEARNER));
        }
        CoreContext adapted =
                new CoreContext(context.self(), Membership.initial(members), context.seed(), context.tick());
        return new WitnessedCore(adapted, configs.apply(context.self()), voters -> quorum(kind, voters));
    }

    private static String quorum(Kind kind, List<NodeId> voters) {
        int count = voters.size();

        if (kind == Kind.GRID && count >= 4 && count % 2 == 0) {
            return "grid:2x" + count / 2;
        }
        if (count < 5) {
            return "majority";
        }
        return switch (kind) {
            case MAJORITY, GRID -> "majority";
            case SIMPLE -> String.format(Locale.ROOT, "simple:%d,%d", count - 1, 2);
            case EVEN -> count % 2 == 0 ? "majority" : weighted(voters.subList(0, count - 1), 1);
            case WEIGHTED -> weighted(voters, 3);
        };
    }

    static String weighted(List<NodeId> voters, int weightOfFirst) {
        StringBuilder weights = new StringBuilder("weighted:");
        weights.append(voters.get(0)).append('=').append(weightOfFirst);
        voters.subList(1, voters.size())
                .forEach(id -> weights.append(",").append(id).append("=1"));
        return weights.toString();
    }

    /** A simulation of the engine with its default settings. */
    public static Simulation<PaxosMessage> withDefaults(SimOptions options) {
        Settings settings = Settings.defaults(new PaxosEngineProvider());
        PaxosConfig config = PaxosSettings.config(settings, 8 << 20);
        return Simulation.of(
                options.withTick(PaxosSettings.tick(settings)),
                context -> new PaxosCore(context, config),
                new PaxosCodec());
    }
}
