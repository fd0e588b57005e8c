package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.paxos.core.PaxosCore;
import io.quorate.paxos.core.PaxosMessage;
import io.quorate.testing.mutant.KnownSeeds;
import io.quorate.testing.mutant.MutantClassLoader;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import io.quorate.testkit.sim.Fault;
import io.quorate.testkit.sim.GroupOperation;
import io.quorate.testkit.sim.LastingCondition;
import io.quorate.testkit.sim.LinkRule;
import io.quorate.testkit.sim.SimOptions;
import io.quorate.testkit.sim.SimRequest;
import io.quorate.testkit.sim.Simulation;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Progress, cost and safety on ordered links of any length and bandwidth. */
class PaxosLinksTest {

    private static final int WORLDS = Integer.getInteger("quorate.links.worlds", 6);
    private static final String LEASES = "leases";
    private static final String FALLS_BEHIND = "falls behind";

    @ParameterizedTest
    @EnumSource(
            names = {
                "HUB",
                "STALE_HUB",
                "FOLLOWER_FALLS_BEHIND",
                "FOLLOWER_COMES_BACK",
                "READ_ANYWHERE",
                "WRITE_AT_FOLLOWER"
            },
            mode = EnumSource.Mode.EXCLUDE)
    @Seeded
    void theDefaultsKeepARule(LinkRule rule, Seeds seeds) {
        seeds.each(WORLDS, seed -> group(3, 5).onLinks(rule).check(seed, 1));
    }

    @ParameterizedTest
    @EnumSource(names = {"FOLLOWER_FALLS_BEHIND", "FOLLOWER_COMES_BACK"})
    @Seeded
    void theLogFillsAThinLinkWithoutALongQueue(LinkRule rule, Seeds seeds) {
        seeds.each((WORLDS + 2) / 3, seed -> group(3, 5).onLinks(rule).check(seed, 1));
    }

    /** In this world, one batch would occupy the link for longer than a peer may be silent. */
    @Test
    void aFollowerOnAThinLinkFetchesLargeValuesOnce() {
        group(3, 5).onLinks(LinkRule.CATCH_UP).check(279_605_220_778L, 1);
    }

    @Test
    @Seeded
    void aSnapshotFillsItsLinkWithoutALongQueue(Seeds seeds) {
        seeds.each((WORLDS + 1) / 2, seed -> group(3, 3).transferringASnapshot().check(seed, 1));
    }

    static Stream<Arguments> operations() {
        return Stream.of(GroupOperation.values())
                .filter(operation -> operation != GroupOperation.CHANGE_ENGINE)
                .flatMap(operation ->
                        Stream.of(LastingCondition.values()).map(condition -> arguments(operation, condition)));
    }

    /** Each pair has other links. */
    @Tag("slow")
    @ParameterizedTest
    @MethodSource("operations")
    @Seeded
    void anOperationEndsUnderALastingCondition(GroupOperation operation, LastingCondition condition, Seeds seeds) {
        seeds.each(
                Math.floorMod((operation + " " + condition).hashCode(), 1_000),
                (WORLDS + 5) / 6,
                seed -> group(5, 5).operating(operation, condition).check(seed, 1));
    }

    @Test
    @Seeded
    void aLearnerThatFallsBehindIsNotPromoted(Seeds seeds) {
        seeds.each(1, seed -> assertThat(brokenRule(FALLS_BEHIND, seed)).isEmpty());
    }

    @Test
    @Seeded
    void aHubThatIsUpToDateIsElected(Seeds seeds) {
        seeds.each(WORLDS, seed -> group(5, 5).onLinks(LinkRule.HUB).check(seed, 1));
    }

    @Test
    @Seeded
    void aStaleHubIsElectedAndLearnsWhatItLacks(Seeds seeds) {
        seeds.each(WORLDS, seed -> group(5, 5).onLinks(LinkRule.STALE_HUB).check(seed, 1));
    }

    /** Their connections are reset and refused, so followers take live leaders for dead. */
    @Test
    @Seeded
    void worldsWithAllFaultsStaySafe(Seeds seeds) {
        seeds.each(
                4 * WORLDS,
                seed -> PaxosSimulation.of(seed, SimRequest.ANY).onLinks().check(seed, 1));
    }

    /** A lease outlasts the reset of its leader's connections. */
    @Test
    @Seeded
    void leaseReadsStayLinearizableWhenALiveLeaderIsTakenForDead(Seeds seeds) {
        seeds.each(WORLDS, seed -> assertThat(brokenRule(LEASES, seed)).isEmpty());
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(
                        "only a backlog makes a leader hand over",
                        "ADD with LEADER_DISK_HUNG",
                        "core/Proposer",
                        "if (mustLeave",
                        "if (mustLeave && acceptor.isBacklogged()"),
                arguments(
                        "any lag counts as caught up",
                        FALLS_BEHIND,
                        "host/../core/CatchUpWatch",
                        "return oldest.decided;",
                        "return Math.min(oldest.decided, decided - 1_000);"),
                arguments(
                        "a timeout resends values",
                        "STEADY_LOAD",
                        "core/Leadership",
                        "flights.overdueAt(peer, now, timeoutTicks)",
                        "MissedProposals all = flights.missedAt(peer); all.onAnswer(all.probe(1, broadcast.seq(), now, 1)); broadcast.sendMissed(peer, flights, effects); flights.overdueAt(peer, now, timeoutTicks)"),
                arguments(
                        "a timeout requests values again",
                        "CATCH_UP",
                        "core/CatchUp",
                        "case PROBE -> probe(peer, effects);",
                        "case PROBE -> requestMissing(peer, effects);"),
                arguments(
                        "proposals ignore the queue that they build",
                        "FOLLOWER_FALLS_BEHIND",
                        "core/Backlog",
                        "&& linkQueue.hasRoom()",
                        ""),
                arguments(
                        "a follower fetches whole batches",
                        "FOLLOWER_COMES_BACK",
                        "core/LearnWindow",
                        "Math.min(batchBytes, bytes)",
                        "batchBytes"),
                arguments(
                        "a follower fetches values that are on their way",
                        "FOLLOWER_FALLS_BEHIND",
                        "core/CatchUp",
                        "return follows ?",
                        "return false ?"),
                arguments(
                        "timeouts ignore the round trip",
                        "STEADY_LOAD",
                        "host/RoundTrip",
                        "loop.step(new Input.RoundTrip<>(ticks));",
                        ""),
                arguments(
                        "late grants are discarded",
                        "SILENT_LEADER",
                        "core/ElectionTimer",
                        "probing = nextBallot();",
                        "probing = nextBallot(); observeBallot(probing); electionAt = clock.now() + config.electionTicks() / 2;"),
                arguments(
                        "a hint ends the lease promise",
                        LEASES,
                        "core/Roles",
                        "stepDown(\"has no connection to its leader\", effects);",
                        "prepare(node.acceptor().promised(), effects);"));
    }

    @Tag("slow")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(String name, String rule, String file, String right, String wrong) throws Exception {
        Path source = Path.of(
                        file.startsWith("host/")
                                ? "../../runtime/consensus-host/src/main/java/io/quorate/runtime"
                                : "../../consensus-paxos/src/main/java/io/quorate/paxos")
                .resolve(file + ".java");
        Method world = MutantClassLoader.of(
                        source,
                        right,
                        wrong,
                        type -> type.matches("io\\.quorate\\.(runtime|testkit|paxos)\\..*") && !type.contains(".v1."))
                .loadClass(PaxosLinksTest.class.getName())
                .getDeclaredMethod("brokenRule", String.class, long.class);
        world.setAccessible(true);
        KnownSeeds.Finding found = KnownSeeds.of(PaxosLinksTest.class)
                .find(name, 100, seed -> (Optional<?>) world.invoke(null, rule, seed));
        assertThat(brokenRule(rule, found.seed())).as("without the mistake").isEmpty();
    }

    /**
     * Runs a world for the named {@link LinkRule} or operation, or one with leases whose connections are often reset.
     */
    private static Optional<String> brokenRule(String rule, long seed) {
        if (rule.equals(FALLS_BEHIND)) {
            return group(5, 5).promotingALearnerThatFallsBehind().run(seed).failure();
        }
        if (rule.contains(" with ")) {
            String[] names = rule.split(" with ", 2);
            return group(5, 5)
                    .operating(GroupOperation.valueOf(names[0]), LastingCondition.valueOf(names[1]))
                    .run(seed)
                    .failure();
        }
        SimOptions leases = SimOptions.DEFAULT
                .withNodes(3, 3)
                .withFaults(Set.of(Fault.LOSS))
                .harshly()
                .withLeases()
                .withOperationsPerSecond(400);
        return (rule.equals(LEASES)
                        ? Simulation.of(
                                        leases,
                                        context -> new PaxosCore(
                                                context,
                                                PaxosSimulation.config().withLeases(PaxosSimulation.LEASE_PERCENT)),
                                        new PaxosCodec())
                                .onLinks()
                        : group(3, 5).onLinks(LinkRule.valueOf(rule)))
                .run(seed)
                .failure();
    }

    /** The default settings. */
    private static Simulation<PaxosMessage> group(int nodesMin, int nodesMax) {
        SimOptions options = SimOptions.DEFAULT
                .withNodes(nodesMin, nodesMax)
                .withFaults(Set.of(Fault.LOSS, Fault.PARTITION, Fault.CRASH, Fault.POWER_LOSS))
                .withTurmoil(Duration.ofSeconds(2))
                .withSegmentBytes(1 << 20);
        return PaxosSimulation.withDefaults(options);
    }
}
