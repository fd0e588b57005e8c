package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.core.PaxosBug;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.SimStats;
import io.quorate.testkit.sim.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole clusters in worlds where everything goes wrong that can. */
class PaxosSimulationTest {

    private static final boolean IS_SOAK = Boolean.getBoolean("quorate.soak");
    private static final int WORLDS = Integer.getInteger("quorate.paxos.worlds", 110);
    private static final int WORLDS_FOR_A_BUG = 3_000;

    @Test
    @Seeded
    void everyWorldKeepsEveryRule(Seeds seeds) {
        SimStats stats = new SimStats();
        seeds.each(
                WORLDS,
                seed -> stats.add(PaxosSimulation.of(seed, SimRequest.ANY).check(seed, 1)));
        System.out.println(stats);
        assertThat(stats.seeds()).isEqualTo(WORLDS);
        List<Metric> zero = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            if (stats.get(metric) == 0) {
                zero.add(metric);
            }
        }
        assertThat(zero).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(value = PaxosSimulation.Kind.class, mode = EnumSource.Mode.EXCLUDE, names = "MAJORITY")
    @Seeded
    void everyKindOfQuorumKeepsEveryRule(PaxosSimulation.Kind kind, Seeds seeds) {
        int worlds = Math.max(8, WORLDS / (IS_SOAK ? 5 : 10));
        SimStats stats = new SimStats();
        seeds.each(
                100_000,
                worlds,
                seed -> stats.add(PaxosSimulation.of(seed, kind).check(seed, 1)));
        System.out.println(kind + ": " + stats);
        assertThat(stats.get(Metric.OPS_DECIDED)).isPositive();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7})
    @Seeded
    void everyNumberOfNodesKeepsEveryRule(int nodes, Seeds seeds) {
        SimStats stats = new SimStats();
        int worlds = Math.max(8, WORLDS / (IS_SOAK ? 10 : 20));
        SimRequest request = new SimRequest(nodes, null, null);
        seeds.each(
                200_000,
                worlds,
                seed -> stats.add(PaxosSimulation.of(seed, request).check(seed, 1)));
        assertThat(stats.get(Metric.OPS_DECIDED)).isPositive();
    }

    @Test
    @Seeded
    void readsUnderLeasesAreRightWhenLeadersAreCutOffAndClocksGoWrong(Seeds seeds) {
        SimStats stats = new SimStats();
        seeds.each(
                WORLDS / 3,
                seed -> stats.add(PaxosScenarios.deposed(PaxosBug.NONE).check(seed, 1)));
        System.out.println("leases: " + stats);
        assertThat(stats.get(Metric.READS_SERVED)).isPositive();
    }

    @Test
    @Seeded
    void aLoneVoterLeadsInItsFirstBallotHoweverSlowItsDiskIs(Seeds seeds) {
        SimStats stats = new SimStats();
        seeds.each(
                WORLDS / 10, seed -> stats.add(PaxosScenarios.aloneOnASlowDisk().check(seed, 1)));
        assertThat(stats.get(Metric.OPS_DECIDED)).isPositive();
    }

    @Test
    @Seeded
    void v31ANodeWhoseDiskWasReplacedNeverVotesAgain(Seeds seeds) {
        SimStats stats = new SimStats();
        seeds.each(
                WORLDS / 2,
                seed -> stats.add(PaxosScenarios.amnesia(PaxosBug.NONE).check(seed, 1)));
        System.out.println("amnesia: " + stats);
        assertThat(stats.get(Metric.DISKS_WIPED)).isPositive();
        assertThat(stats.get(Metric.OLD_IMAGES_RESTORED)).isPositive();
        assertThat(stats.get(Metric.AMNESIA_FOUND)).isPositive();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void aPlantedBugIsFound(PaxosBug bug) throws Exception {
        KnownSeeds.of(PaxosSimulationTest.class)
                .find(
                        bug.name(),
                        WORLDS_FOR_A_BUG,
                        seed -> world(seed, bug).run(seed).failure());
    }

    private static Simulation<PaxosMessage> world(long seed, PaxosBug bug) {
        if (bug == PaxosBug.AMNESIA_UNSEEN) {
            return PaxosScenarios.amnesia(bug);
        }
        return bug.isAboutLeases()
                ? PaxosScenarios.deposed(bug)
                : PaxosScenarios.of(PaxosSimulation.operated(SimOptions.DEFAULT, seed), bug);
    }
}
