package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThatNoException;

import io.quorate.api.Providers;
import io.quorate.paxos.PaxosSimulation;
import io.quorate.raft.RaftSimulation;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.sim.EngineChanges;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.GroupOperation;
import io.quorate.testkit.sim.LastingCondition;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Engines take each other's place in simulated worlds, under all faults. */
@Tag("slow")
class ChangingEnginesTest {

    private static final int WORLDS = Integer.getInteger("quorate.sim.worlds", 100);

    private static final MistakeSearch SEARCH = new MistakeSearch(
            ChangingEnginesTest.class,
            Path.of("runtime/generation"),
            Integer.getInteger("quorate.planted.worlds", 2_000));

    @Test
    @Seeded
    void everyRuleIsKeptWhileEnginesChange(Seeds seeds) {
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    EngineChanges changes = EngineChangeWorlds.changes(seed);
                    EngineChangeWorlds.of(seed, changes).check(seed, 1);
                    return changes.counts().keySet();
                },
                "changed",
                "served",
                "joins",
                "keeps");
    }

    @ParameterizedTest
    @MethodSource("io.quorate.simulation.PlantedMistake#all")
    void aPlantedMistakeFitsTheSources(PlantedMistake mistake) {
        assertThatNoException().isThrownBy(() -> SEARCH.plant(mistake));
    }

    @ParameterizedTest
    @MethodSource("io.quorate.simulation.PlantedMistake#all")
    @Tag("soak")
    void aPlantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, EngineChangeWorlds.class);
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    @Seeded
    void aChangeEndsOrIsRefusedUnderALastingCondition(LastingCondition condition, Seeds seeds) {
        seeds.each(
                2,
                seed -> withDefaults(seed % 2 == 1)
                        .operating(GroupOperation.CHANGE_ENGINE, condition)
                        .check(seed, 1));
    }

    /** Here a leader confirms a change of the members only once it has applied it. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Seeded
    void aLeaderWithAHungDiskIsReplaced(boolean isRaftFirst, Seeds seeds) {
        seeds.each(
                3,
                seed -> withDefaults(isRaftFirst)
                        .operating(GroupOperation.REPLACE, LastingCondition.LEADER_DISK_HUNG)
                        .check(seed, 1));
    }

    private static Simulation<?> withDefaults(boolean isRaftFirst) {
        SimOptions options = SimOptions.DEFAULT
                .withFaults(Set.of(Fault.LOSS, Fault.CRASH))
                .withTurmoil(Duration.ofMillis(500))
                .withSegmentBytes(1 << 20);
        Simulation<?> raft = RaftSimulation.withDefaults(options);
        Simulation<?> paxos = PaxosSimulation.withDefaults(options);

        EngineChanges changes = new EngineChanges(isRaftFirst ? "raft" : "paxos")
                .withoutRequests()
                .and(Providers.engines().named("raft"), raft)
                .and(Providers.engines().named("paxos"), paxos);

        return (isRaftFirst ? raft : paxos).changing(changes);
    }
}
