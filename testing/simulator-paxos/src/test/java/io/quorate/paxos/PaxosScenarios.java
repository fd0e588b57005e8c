package io.quorate.paxos;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosBug;
import io.quorate.paxos.core.PaxosConfig;
import io.quorate.paxos.core.PaxosCore;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.paxos.core.TamperedCore;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.OneElectionPerLife;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.Simulation;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Worlds that aim at particular faults, with or without a planted bug. */
final class PaxosScenarios {

    private PaxosScenarios() {}

    static Simulation<PaxosMessage> of(SimOptions options, PaxosBug bug) {
        PaxosConfig config = options.leases()
                ? PaxosSimulation.config().withLeases(PaxosSimulation.LEASE_PERCENT)
                : PaxosSimulation.config();
        return PaxosSimulation.of(
                options,
                context -> new TamperedCore(context, config, voters -> quorum(bug, context.self(), voters), bug));
    }

    /** Worlds in which leaders are cut off, and do not know that others lead. */
    static Simulation<PaxosMessage> deposed(PaxosBug bug) {
        return of(
                SimOptions.DEFAULT
                        .withNodes(3, 3)
                        .withOperationsPerSecond(200)
                        .withFaults(EnumSet.of(Fault.PARTITION, Fault.ONE_WAY_CUT, Fault.CLOCK_RATE))
                        .withLeases(),
                bug);
    }

    /** Worlds in which the disk of one node is replaced now and then. */
    static Simulation<PaxosMessage> amnesia(PaxosBug bug) {
        EnumSet<Fault> faults = EnumSet.of(Fault.AMNESIA, Fault.CRASH, Fault.LOSS);
        if (bug == PaxosBug.AMNESIA_UNSEEN) {
            faults.add(Fault.DISGUISE);
        }
        return of(
                SimOptions.DEFAULT
                        .withNodes(3, 5)
                        .withOperationsPerSecond(100)
                        .withFaults(faults)
                        .harshly(),
                bug);
    }

    /** One node alone, whose syncs take as long as nodes wait for a leader. */
    static Simulation<PaxosMessage> aloneOnASlowDisk() {
        SimOptions options = SimOptions.DEFAULT.withNodes(1, 1).withFaults(Set.of(Fault.SLOW_DISK));
        // Not a TamperedCore, which campaigns now and then when it need not.
        return PaxosSimulation.of(options.harshly(), context -> new PaxosCore(context, PaxosSimulation.config()))
                .withInvariant(OneElectionPerLife::new);
    }

    private static String quorum(PaxosBug bug, NodeId self, List<NodeId> voters) {
        if (bug != PaxosBug.QUORUMS_DIFFER || voters.size() <= 3) {
            return "majority";
        }
        int first = (self.value() - 1) / 2 * 2 % (voters.size() - 2);
        return PaxosSimulation.weighted(voters.subList(first, first + 3), 1);
    }
}
