package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.simulation.groups.GroupWorlds;
import io.quorate.simulation.namespaces.NamespaceWorlds;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Namespaces follow their catalog under all faults, and the worlds find mistakes in the moves. */
@Tag("slow")
class NamespaceSimulationTest {

    private static final int WORLDS = WorldRange.size("quorate.namespace.worlds", 3, 2_000);

    private static final String RUNTIME = "runtime/";
    private static final String STEP = "server/placement/moves/MoveStep";
    private static final String MOVER = "server/placement/moves/ReplicaMover";
    private static final String SERVER = "server/";

    private static final MistakeSearch SEARCH = new MistakeSearch(
            NamespaceSimulationTest.class,
            Path.of(""),
            100,
            List.of(
                    "io.quorate.runtime.node.",
                    "io.quorate.server.",
                    "io.quorate.simulation.server.",
                    "io.quorate.simulation.groups.",
                    "io.quorate.simulation.namespaces."));

    @Test
    @Seeded
    void everyRuleIsKeptAndAWorldDependsOnItsSeedAlone(Seeds seeds) {
        List<GroupWorlds.Run> runs = new ArrayList<>();
        seeds.each(WORLDS, seed -> {
            GroupWorlds.Run run = NamespaceWorlds.run(seed, 0);
            assertThat(run.report().failure()).as("seed " + seed).isEmpty();
            runs.add(run);
        });
        assertThat(runs.stream().flatMap(run -> run.counts().keySet().stream()))
                .contains(
                        "writes",
                        "sleeps",
                        "ended groups",
                        "plans",
                        "joins",
                        "deleted replicas",
                        "bundles",
                        "passes after a sync",
                        "passes after a timer");
        assertThat(NamespaceWorlds.run(1, 0).report().hash())
                .isEqualTo(runs.get(0).report().hash());
    }

    static Stream<Arguments> mistakes() {

        return Stream.of(
                arguments(
                        in(SERVER + "namespace/SharedLog", "a rolled-back node serves without a peer's acknowledgement")
                                .was("node.isAcknowledged() && catalog.hasAsked()")
                                .is("true"),
                        "of rolled-back, after a client has seen"),
                arguments(
                        in(SERVER + "catalog/LocalCatalog", "a node ignores the deletions that its peers report")
                                .was("reported.putAll(info.getUnconfirmedDeletionsMap());")
                                .is(""),
                        "of forced-out, after a client has seen"),
                arguments(
                        in(
                                        SERVER + "namespace/HostedReplicas",
                                        "a namespace that is created again repeats its versions")
                                .was("Tombstones.mayHaveHadClients(catalog.known(), namespace.getName())")
                                .is("false"),
                        "of created-again, after a client has seen"),
                arguments(
                        in(SERVER + "namespace/SharedLog", "a missing log is replaced without an operator")
                                .was("return isReplaced()")
                                .is("return true"),
                        "that no operator has replaced"),
                arguments(
                        in(STEP, "a group ends before its leader is alone")
                                .was("confirmed.members().members().equals(alone)")
                                .is("true"),
                        "ends while other voters"),
                arguments(
                        in(STEP, "a node deletes a replica because the plan says so")
                                .was("if (own.isEmpty()) {")
                                .is("if (own.isEmpty() || !wanted.nodes().contains(self)) {"),
                        "loses the replica of a voter"),
                arguments(
                        in(STEP, "the old voter leaves before the new one votes")
                                .was("(member.isVoter() && !isComplete)")
                                .is("member.id().equals(self)"),
                        "has too few voters"),
                arguments(
                        in(STEP, "each planned node founds the group")
                                .was("wanted.founder().equals(Optional.of(self))")
                                .is("wanted.involves(self)"),
                        "is founded twice"),
                arguments(
                        in(STEP, "a founder begins again on its remains")
                                .was("replicas.delete(group).thenCompose(deleted -> changed(replicas.found(group)))")
                                .is("changed(replicas.found(group))")
                                .soakOnly(),
                        "is founded twice"),
                arguments(
                        in(STEP, "a replica is opened only with the catalog's quorum")
                                .was("replicas.open(group)")
                                .is("plan.read(group).thenCompose(read -> replicas.open(group))")
                                .soakOnly(),
                        "do not serve without the first group"),
                arguments(
                        in(MOVER, "a node keeps a replica that has moved away")
                                .was("return replicas.holding(known.group()) == Holding.NOTHING;")
                                .is("return true;")
                                .soakOnly(),
                        "deletes the leftovers"),
                arguments(
                        in(RUNTIME + "node/MemberChanges", "a late change of the members takes effect")
                                .was("MembershipChange change = request.change();")
                                .is(
                                        "MembershipChange change = new MembershipChange(now.version(), request.change().members());")
                                .soakOnly(),
                        "has too few voters"),
                arguments(
                        in(SERVER + "catalog/CatalogPlan", "a namespace is ready once it is founded")
                                .was("next == Assignment.Phase.SETTLED")
                                .is("true")
                                .soakOnly(),
                        "is ready before it has had its voters"),
                arguments(
                        in(SERVER + "namespace/SharedLog", "each log of a node has the same number")
                                .was("next.getLogsOrDefault(self, 0) + 1")
                                .is("1")
                                .soakOnly(),
                        "although its log is the newest"),
                arguments(
                        in(STEP, "a voter that has lost its replica stays a member")
                                .was("return leave(confirmed);")
                                .is("return unchanged();")
                                .soakOnly(),
                        "opens group"),
                arguments(
                        in(MOVER, "a founder that is to leave does not found")
                                .was("!known.involves(node.self())")
                                .is("!known.nodes().contains(node.self())")
                                .soakOnly(),
                        "not FOUNDING"),
                arguments(
                        in(SERVER + "record/RecordProgram", "a change of the catalog overwrites another")
                                .was("arguments.get(0).getLong(0) != (stored.isEmpty() ? 0 : stored.getLong(0))")
                                .is("false")
                                .soakOnly(),
                        "has lost a change in the catalog"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aPlantedMistakeBreaksItsRule(PlantedMistake mistake, String rule) throws Exception {
        Method world =
                SEARCH.plant(mistake).loadClass(NamespaceWorlds.class.getName()).getMethod("brokenRule", long.class);

        SEARCH.find(
                mistake,
                seed -> ((Optional<?>) world.invoke(null, seed))
                        .filter(broken -> broken.toString().contains(rule)));
    }
}
