package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.people.Act;
import io.quorate.testkit.people.PeopleSimulation;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * No act of an operator loses a write or mixes two histories, and the worlds find mistakes in the rules that see to
 * that.
 */
@Tag("slow")
class PeopleSimulationTest {
    private static final int WORLDS = Integer.getInteger("quorate.people.worlds", 12);

    private static final MistakeSearch SEARCH = new MistakeSearch(
            PeopleSimulationTest.class, Path.of("runtime"), Integer.getInteger("quorate.planted.worlds", 300));

    private static final List<Act> ALL = List.of(Act.values());

    @Test
    @Seeded
    void everyRuleIsKept(Seeds seeds) {
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    PeopleSimulation.Run run = PeopleWorlds.run(seed, ALL);
                    assertThat(run.report().failure())
                            .as("sim --people --engine %s --seed %d", PeopleWorlds.engineOf(seed), seed)
                            .isEmpty();
                    return run.counts().keySet();
                },
                "clones",
                "restored folders",
                "histories that served again",
                "nodes added as VOTER",
                "nodes added as LEARNER",
                "nodes removed",
                "nodes replaced",
                "reused addresses",
                "refusals for Amnesia",
                "refusals for Invalid",
                "refusals for Mismatch");
    }

    @Test
    void aWorldDependsOnItsSeedAlone() {
        assertThat(PeopleWorlds.run(5, ALL).report().hash())
                .isEqualTo(PeopleWorlds.run(5, ALL).report().hash());
    }

    /** A mistake, and the acts among which the worlds search for it. */
    private static Arguments among(PlantedMistake mistake, Act... acts) {
        return Arguments.of(mistake, List.of(acts));
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                among(
                        in("history/HistoryGate", "the gate lets every envelope through")
                                .was("if (passes.admit(envelope, presented)) {")
                                .is("if (passes.admit(envelope, presented) || store.history().isPresent()) {"),
                        Act.SWAP_ADDRESSES,
                        Act.MOVE_TO_OTHER_CLUSTER),
                among(
                        in("history/Passes", "a pass is valid for whoever has the address")
                                .was("presented.equals(pass.presented)) && (pass.isFull")
                                .is("true) && (pass.isFull")
                                .soakOnly(),
                        Act.SWAP_ADDRESSES),
                among(
                        in("history/Bootstrap", "a majority founds under the rule ALL")
                                .was("case ALL -> missing == 0;")
                                .is("case ALL -> isMajority;"),
                        Act.WIPE_SEVERAL),
                among(
                        in("history/Bootstrap", "empty nodes listen for no callers")
                                .was("(isRequested || !isListening(now))")
                                .is("true"),
                        Act.WIPE_SEVERAL),
                among(
                        in("history/Bootstrap", "a lone voter overhears the group that calls it")
                                .was("if (founded.isEmpty() && survey.oldReleases().isEmpty()) {")
                                .is("if (decidesAlone || (founded.isEmpty() && survey.oldReleases().isEmpty())) {"),
                        Act.ADD,
                        Act.WIPE),
                among(
                        in("host/CoreLoop", "a lone voter elects itself at once")
                                .was("mayBeHeld = EngineHold.isOn(context.transport());")
                                .is("mayBeHeld = false;"),
                        Act.WIPE),
                among(
                        in("history/Bootstrap", "founders begin with different backups")
                                .was("&& fresh(hello).beginning() == store.beginning());")
                                .is(");")
                                .soakOnly(),
                        Act.RESTORE_BACKUP),
                among(
                        in("history/Bootstrap", "a replacement joins any history")
                                .was("store.record().awaited().map(history::hasId).orElse(true)")
                                .is("true")
                                .soakOnly(),
                        Act.REPLACE,
                        Act.MOVE_TO_OTHER_CLUSTER),
                among(
                        in("history/MemberList", "an edited list replaces the founders")
                                .was("Membership initial() { return initial; }")
                                .is("Membership initial() { return listed; }")
                                .soakOnly(),
                        Act.EDIT_LISTS),
                among(
                        in("history/HistoryGate", "a founder may edit its quorums")
                                .was("store.refuseEdited(settings);")
                                .is("")
                                .soakOnly(),
                        Act.EDIT_QUORUMS),
                among(
                        in("host/BootHandshake", "an old copy passes for the folder itself")
                                .was("&& boots.isOwnBoot(known) && known.lsn() <= self.lsn();")
                                .is(";"),
                        Act.ROLL_BACK),
                among(
                        in("host/BootHandshake", "a node believes the verdict of a clone")
                                .was("} else if (isRecordedBoot(from, presented)) {")
                                .is("} else if (true) {")
                                .soakOnly(),
                        Act.CLONE_CLUSTER,
                        Act.MOVE_TO_OTHER_CLUSTER),
                among(
                        in("host/BootHandshake", "a node sends before its boot is stored")
                                .was("return knownTo.contains(peer) && boots.isEstablished();")
                                .is("return boots.isEstablished();")
                                .soakOnly(),
                        Act.ROLL_BACK),
                among(
                        in("host/KnownBoots", "a replacement is taken for a wiped node")
                                .was("return boot.number() >> Boot.COUNT_BITS < bootCount >> Boot.COUNT_BITS;")
                                .is("return false;"),
                        Act.REPLACE),
                among(
                        in("host/KnownBoots", "a wiped node is taken for a replacement")
                                .was("return boot.number() >> Boot.COUNT_BITS < bootCount >> Boot.COUNT_BITS;")
                                .is("return boot.number() >> Boot.COUNT_BITS <= bootCount >> Boot.COUNT_BITS;")
                                .soakOnly(),
                        Act.ADD,
                        Act.WIPE));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(PlantedMistake mistake, List<Act> acts) throws Exception {
        find(SEARCH, mistake, acts);
    }

    @Test
    void aMajorityAsTheDefaultIsFound() throws Exception {
        find(SEARCH.inTheApi(), MistakeSearch.MAJORITY_AS_DEFAULT, List.of(Act.WIPE_SEVERAL));
    }

    private static void find(MistakeSearch search, PlantedMistake mistake, List<Act> acts) throws Exception {
        long known = KnownSeeds.of(PeopleSimulationTest.class).seedOf(mistake.name());
        assertKeptWithoutTheMistake(known, acts);
        Method world = search.plant(mistake)
                .loadClass(PeopleWorlds.class.getName())
                .getMethod("brokenRule", long.class, List.class);
        List<String> names = acts.stream().map(Act::name).toList();

        KnownSeeds.Finding found = search.find(mistake, seed -> (Optional<?>) world.invoke(null, seed, names));

        if (found.seed() != known) {
            assertKeptWithoutTheMistake(found.seed(), acts);
        }
    }

    private static void assertKeptWithoutTheMistake(long seed, List<Act> acts) {
        assertThat(PeopleWorlds.run(seed, acts).report().failure())
                .as("without the mistake")
                .isEmpty();
    }
}
