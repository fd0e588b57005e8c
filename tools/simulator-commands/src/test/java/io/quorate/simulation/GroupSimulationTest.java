package io.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ReplacementStatus;
import io.quorate.simulation.groups.GroupWorlds;
import io.quorate.simulation.groups.ReplacementWorld;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nodes with several groups keep every rule under all faults, and the worlds find mistakes in them. */
@Tag("slow")
class GroupSimulationTest {
    private static final int WORLDS = WorldRange.size("quorate.sim.worlds", 6, 40);

    private static final MistakeSearch SEARCH = new MistakeSearch(GroupSimulationTest.class, Path.of("runtime"), 300);

    @Test
    @Seeded
    void everyRuleIsKept(Seeds seeds) {
        Map<String, Integer> counts = new TreeMap<>();
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    GroupWorlds.Run run = GroupWorlds.run(seed, 0);
                    assertThat(run.report().failure()).as("seed " + seed).isEmpty();
                    run.counts().forEach((what, count) -> counts.merge(what, count, Integer::sum));
                    return run.counts().keySet();
                },
                "writes",
                "wake-ups",
                "reads at positions",
                "foreign positions",
                "feed events",
                "places gone",
                "moves",
                "refused additions",
                "refused removals",
                "engine changes",
                "repairs",
                "bundles of several groups",
                "passes after a bundle",
                "passes after a sync",
                "passes after a timer",
                "upgrades",
                "rollbacks");
        assertThat(counts.get("lives")).isGreaterThan(6 * WORLDS);
    }

    @Test
    @Seeded
    void aLostNodeIsReplaced(Seeds seeds) {
        WorldRange.reach(
                seeds,
                WORLDS,
                seed -> {
                    GroupWorlds.Run run = ReplacementWorld.run(seed, 0);
                    assertThat(run.report().failure()).as("seed " + seed).isEmpty();
                    return run.counts().keySet();
                },
                Stream.of(ReplacementStatus.Step.values())
                        .flatMap(step -> Stream.of("crash while " + step, "change of leader while " + step))
                        .toArray(String[]::new));
    }

    @Test
    void aWorldDependsOnItsSeedAlone() {
        assertThat(GroupWorlds.run(5, 0).report().hash())
                .isEqualTo(GroupWorlds.run(5, 0).report().hash());
    }

    static Stream<PlantedMistake> mistakes() {
        return Stream.of(
                new PlantedMistake(
                        "a group accepts the positions of the node's other groups",
                        "node/HostedApplication",
                        ".map(this::withLineage)",
                        ""),
                PlantedMistake.in("node/PeerNode", "a node overlooks the rollback of a peer")
                        .was("version = itsVersion;")
                        .is("version = Math.max(version, itsVersion);"),
                new PlantedMistake(
                        "a group takes the messages of an earlier life",
                        "node/PeerAdmission",
                        "if (!frame.lineage().equals(lineage))",
                        "if (frame.lineage().founders() != lineage.founders())"),
                PlantedMistake.in("node/GroupNode", "a group that has moved away is added again")
                        .was("requireUnremoved(group);")
                        .is(""),
                PlantedMistake.in("node/GroupNode", "a voter may delete its log")
                        .was("members.voters().contains(node.self())")
                        .is("false"),
                PlantedMistake.in("node/GroupBootstrap", "a voter with an earlier life counts as empty")
                        .was("if (!theirs.hasMet()) {")
                        .is("if (true) {"),
                new PlantedMistake(
                                "a node forgets the lives that are over",
                                "node/CatalogContents",
                                "lives.merge(new Founded(group, over.founders()), over.life(), Math::max);",
                                "")
                        .soakOnly(),
                new PlantedMistake(
                                "a removal is not stored",
                                "node/GroupCatalog",
                                "append(CatalogContents.remove(group, removed.lineage()));",
                                "contents.apply(CatalogContents.remove(group, removed.lineage()));")
                        .soakOnly(),
                new PlantedMistake(
                                "a new log gets the number of a removed one",
                                "storage/SharedStorage",
                                "wal.logNumbers().forEach(this::reserve);",
                                "")
                        .soakOnly(),
                new PlantedMistake(
                                "a quiet group keeps the whole log",
                                "storage/wal/Relocation",
                                "lane.copy(log, lsn, record);",
                                "")
                        .soakOnly(),
                new PlantedMistake(
                        "a copy of a record gets the wrong number",
                        "storage/wal/Relocation",
                        "record = log.read(lsn);",
                        "record = log.read(log.firstLsn());"),
                new PlantedMistake(
                                "an engine runs on a log with gaps",
                                "node/GroupNode",
                                "repair.requireNoGaps(number);",
                                "")
                        .soakOnly(),
                new PlantedMistake(
                        "a stale read does not count the sleep",
                        "host/GroupSleep",
                        "slept.tighten(stale, awakeTicks);",
                        "stale;"),
                new PlantedMistake(
                                "a follower sleeps although it is behind",
                                "host/GroupSleep",
                                "&& round.equals(round(status));",
                                ";")
                        .soakOnly(),
                new PlantedMistake("a request does not wake a group", "host/GroupSleep", "wakeFor(Cause.REQUEST);", "")
                        .soakOnly(),
                new PlantedMistake(
                                "a message keeps its share of memory",
                                "host/ReplicaEngine",
                                "messageShare.remove(bytes);",
                                "")
                        .soakOnly());
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, GroupWorlds.class);
    }

    @Test
    void aMajorityAsTheDefaultIsFound() throws Exception {
        SEARCH.inTheApi().find(MistakeSearch.MAJORITY_AS_DEFAULT, GroupWorlds.class);
    }

    static Stream<PlantedMistake> mistakesOfAReplacement() {
        return Stream.of(
                new PlantedMistake(
                        "the role of a lost node is not stored",
                        "node/InheritedRoles",
                        "storage.putNote(NOTE, encode(roles));",
                        ""),
                new PlantedMistake(
                        "a lost node leaves first, whatever its address",
                        "node/GroupTakeover",
                        "if (lost.filter(this::hasOwnAddress).isPresent())",
                        "if (lost.isPresent())"),
                new PlantedMistake(
                                "a voter replaces a learner",
                                "node/GroupTakeover",
                                "plan.lost(), lost.role());",
                                "plan.lost(), self.role());")
                        .soakOnly(),
                new PlantedMistake(
                                "a new node votes before it has caught up",
                                "node/GroupTakeover",
                                "} else if (!hasCaughtUp(replica.get(), members)) {",
                                "} else if (false) {")
                        .soakOnly());
    }

    @ParameterizedTest
    @MethodSource("mistakesOfAReplacement")
    void aPlantedMistakeOfAReplacementIsFound(PlantedMistake mistake) throws Exception {
        SEARCH.find(mistake, ReplacementWorld.class);
    }
}
