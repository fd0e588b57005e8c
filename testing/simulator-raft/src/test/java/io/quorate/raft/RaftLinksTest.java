package io.quorate.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.raft.core.RaftMessage;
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
class RaftLinksTest {

    private static final int WORLDS = Integer.getInteger("quorate.links.worlds", 6);
    private static final String LEASES = "leases";
    private static final String SNAPSHOT = "snapshot";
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

    /** In this world, a voter's timeout would end just after it has granted a pre-vote. */
    @Test
    void aVoterLetsTheCandidateThatItSupportsGoFirst() {
        group(3, 5).onLinks(LinkRule.FAR_VOTER).check(660_786_388_572L, 1);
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

    /** The hub's log is too old to lead, and no other node reaches a majority. */
    @Test
    void aStaleHubElectsNobody() {
        assertThatThrownBy(() -> group(5, 5).onLinks(LinkRule.STALE_HUB).check(1, 1))
                .hasMessageContaining("no command is decided while the nodes reach only a hub");
    }

    /** Their connections are reset and refused, so followers take live leaders for dead. */
    @Test
    @Seeded
    void worldsWithAllFaultsStaySafe(Seeds seeds) {
        seeds.each(
                4 * WORLDS,
                seed -> RaftSimulation.of(seed, SimRequest.ANY).onLinks().check(seed, 1));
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
                        "caught up is a number of entries",
                        "ADD with HEAVY_LOAD",
                        "core/MembershipChanger",
                        "hasReached(id, goal)",
                        "hasReached(id, node.log().lastIndex() - 64)"),
                arguments(
                        "a snapshot ignores the queue that it builds",
                        SNAPSHOT,
                        "transfer/TransferWindow",
                        "roundTrip.nanos() / 4",
                        "roundTrip.nanos() * 4"),
                arguments(
                        "the log ignores the queue that it builds",
                        SNAPSHOT,
                        "core/Progress",
                        "if (!linkQueue.hasRoom()) {",
                        "if (false) {"),
                arguments(
                        "a window never narrows",
                        "FOLLOWER_FALLS_BEHIND",
                        "host/../core/LinkWindow",
                        "bytes = Math.clamp(fitting, BYTES_MIN, bytes);",
                        ""),
                arguments(
                        "a window takes its own queue for the round trip",
                        "FOLLOWER_FALLS_BEHIND",
                        "host/../core/LinkWindow",
                        "long shownTicks = Math.min(ticks, measuredTicks);",
                        "long shownTicks = Math.min(ticks, measuredTicks); roundTripTicks = shownTicks;"),
                arguments(
                        "a window ignores the round trip",
                        "FOLLOWER_COMES_BACK",
                        "host/RoundTrip",
                        "loop.step(new Input.PeerRoundTrip<>(link.peer(), measured));",
                        ""),
                arguments(
                        "the farthest voter sets the turns",
                        "FAR_VOTER",
                        "host/link/FailOver",
                        "if (!rule.canElect(near)) {",
                        "{"),
                arguments(
                        "a stalled disk is not reported",
                        "SNAPSHOT with LEADER_DISK_HUNG",
                        "host/DiskWatch",
                        "log.durableLsn(), isWaiting)",
                        "log.durableLsn(), false)"),
                arguments(
                        "large messages make a leader look dead",
                        "STEADY_LOAD",
                        "host/link/LivenessProbes",
                        "silentTicks <= electionTicks / 2",
                        "true"),
                arguments(
                        "followers wait for their timeout",
                        "DEAD_LEADER",
                        "host/link/FailOver",
                        "loop.step(new Input.Campaign<>(round++));",
                        "round++;"),
                arguments(
                        "one follower deposes the leader",
                        "BROKEN_LINK",
                        "core/RaftCore",
                        "node.campaign(effects);",
                        "node.elect(true, effects);"),
                arguments(
                        "a hint ends the lease promise",
                        LEASES,
                        "core/RaftCore",
                        "follower.forgetLeader(effects);",
                        "node.elect(true, effects);"),
                arguments(
                        "a leader waits for its own disk",
                        "HUNG_DISK",
                        "core/Decisions",
                        "log.durableIndex() >= leadingFrom",
                        "false"),
                arguments(
                        "entries that the log has lost are applied again",
                        "HUNG_DISK",
                        "core/RaftNode",
                        "decisions.jumpTo(applied);",
                        "decisions.jumpTo(commitIndex);"));
    }

    @Tag("slow")
    @ParameterizedTest(name = "{0}")
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(String name, String rule, String file, String right, String wrong) throws Exception {
        Path source = Path.of(
                        !file.startsWith("core/")
                                ? "../../runtime/consensus-host/src/main/java/io/quorate/runtime"
                                : "../../consensus-raft/src/main/java/io/quorate/raft")
                .resolve(file + ".java");
        Method world = MutantClassLoader.of(
                        source,
                        right,
                        wrong,
                        type -> type.matches("io\\.quorate\\.(runtime|testkit|raft)\\..*") && !type.contains(".v1."))
                .loadClass(RaftLinksTest.class.getName())
                .getDeclaredMethod("brokenRule", String.class, long.class);
        world.setAccessible(true);
        KnownSeeds.Finding found = KnownSeeds.of(RaftLinksTest.class)
                .find(name, 100, seed -> (Optional<?>) world.invoke(null, rule, seed));
        assertThat(brokenRule(rule, found.seed())).as("without the mistake").isEmpty();
    }

    /**
     * Runs a world for the named {@link LinkRule} or operation, or one with leases whose connections are often reset.
     */
    private static Optional<String> brokenRule(String rule, long seed) {
        if (rule.equals(SNAPSHOT)) {
            return group(3, 3).transferringASnapshot().run(seed).failure();
        }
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
                        ? RaftSimulation.of(leases, RaftSimulation.USUAL).onLinks()
                        : group(3, 5).onLinks(LinkRule.valueOf(rule)))
                .run(seed)
                .failure();
    }

    /** The default settings, in ticks of 10 ms. */
    private static Simulation<RaftMessage> group(int nodesMin, int nodesMax) {
        SimOptions options = SimOptions.DEFAULT
                .withNodes(nodesMin, nodesMax)
                .withFaults(Set.of(Fault.LOSS, Fault.PARTITION, Fault.CRASH, Fault.POWER_LOSS))
                .withTurmoil(Duration.ofSeconds(2))
                .withSegmentBytes(1 << 20);
        return RaftSimulation.withDefaults(options);
    }
}
