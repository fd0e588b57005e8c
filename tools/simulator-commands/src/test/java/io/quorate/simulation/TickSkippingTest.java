package io.quorate.simulation;

import static io.quorate.simulation.PlantedMistake.in;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.quorate.simulation.groups.SkippingRule;
import io.quorate.testing.soak.Seeded;
import io.quorate.testing.soak.Seeds;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Groups that skip their idle ticks keep each {@link SkippingRule}, whose scripts find mistakes. */
class TickSkippingTest {
    private static final int WORLDS = WorldRange.size("quorate.sim.worlds", 1, 40);

    private static final MistakeSearch SEARCH = new MistakeSearch(TickSkippingTest.class, Path.of("runtime"), 300);

    @ParameterizedTest
    @EnumSource(
            names = {
                "THIN_LOAD_IS_CALM",
                "FOLLOWER_COUNTS_THE_SILENCE",
                "NEEDED_VOTER_IS_NOT_REMOVED",
                "STALE_READS_KEEP_THEIR_BOUND"
            })
    void aBasicRuleIsKept(SkippingRule rule) {
        assertThat(SkippingRule.brokenRule(rule.name(), 0)).isEmpty();
    }

    @Tag("slow")
    @Test
    @Seeded
    void everyRuleIsKept(Seeds seeds) {
        seeds.each(WORLDS, seed -> {
            for (SkippingRule rule : SkippingRule.values()) {
                assertThat(SkippingRule.brokenRule(rule.name(), seed))
                        .as(rule + ", seed " + seed)
                        .isEmpty();
            }
        });
    }

    /** In these worlds, a probe is due in the batch in which a leader hands over. */
    @ParameterizedTest
    @ValueSource(longs = {101, 109})
    void aFormerLeaderDoesNotProbeItsSuccessor(long seed) {
        assertThat(SkippingRule.brokenRule(SkippingRule.SILENT_CRASH_IS_NOTICED.name(), seed))
                .isEmpty();
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(
                        in("host/GroupSleep", "a stale read does not count skipped ticks")
                                .was("skipping.tighten(rest)")
                                .is("rest"),
                        SkippingRule.STALE_READS_KEEP_THEIR_BOUND,
                        "after a client has seen"),
                arguments(
                        in("core/IdleTicks", "a leader with a lease skips ticks")
                                .was("!hasLeases &&")
                                .is(""),
                        SkippingRule.LEASES_ARE_RENEWED,
                        "takes a round trip"),
                arguments(
                        in("host/TickSkipping", "a follower gets more ticks than have passed")
                                .was("due + takeBack(due, leader, heardNanos)")
                                .is("due + 2 * core.electionTicks()"),
                        SkippingRule.LEASES_ARE_SAFE,
                        "after a client has seen"),
                arguments(
                        in("host/TickSkipping", "a follower never takes ticks back")
                                .was("due + takeBack(due, leader, heardNanos)")
                                .is("due"),
                        SkippingRule.FOLLOWER_COUNTS_THE_SILENCE,
                        "gives up its leader after"),
                arguments(
                        in("host/GroupSleep", "followers are not released")
                                .was("host.releaseFollowers(peersOf(leading));")
                                .is(""),
                        SkippingRule.CLOSED_LEADER_IS_REPLACED,
                        "a fail-over takes"),
                arguments(
                        in("node/SharedHost", "a former leader hides the release of the last one")
                                .was("releasedNanos.put(leader, nowNanos);")
                                .is("releasedNanos.clear(); releasedNanos.put(leader, nowNanos);"),
                        SkippingRule.CLOSED_LEADER_IS_REPLACED,
                        "a fail-over takes"),
                arguments(
                        in("host/TickSkipping", "a leader skips beside a lagging follower")
                                .was("&& peer.matched() >= status.decided() && !unanswered.contains(peer.id())")
                                .is(""),
                        SkippingRule.LAGGING_FOLLOWER_CATCHES_UP,
                        "catches up after"),
                arguments(
                        in("host/TickSkipping", "a dead peer's silence does not count skipped ticks")
                                .was("parts.probes().onSkipped(peer, count)")
                                .is("{}"),
                        SkippingRule.SILENCE_OF_A_DEAD_PEER_GROWS,
                        "was last heard"),
                arguments(
                        in("host/TickSkipping", "a leader skips beside a replica that does not answer")
                                .was("&& !unanswered.contains(peer.id())")
                                .is(""),
                        SkippingRule.SILENCE_OF_A_CLOSED_REPLICA_GROWS,
                        "was last heard"),
                arguments(
                        in("host/TickSkipping", "no heartbeat is forced")
                                .was("if (skippedTicks >= ticksMax())")
                                .is("if (false)"),
                        SkippingRule.LOST_COMMIT_NOTICE_IS_MADE_UP_FOR,
                        "catches up"),
                arguments(
                        in("host/TickSkipping", "a leader overlooks a restart")
                                .was("if (isAnyPeerBack(status, now))")
                                .is("if (false)"),
                        SkippingRule.RESTARTED_FOLLOWER_FINDS_ITS_LEADER,
                        "serves a write after"),
                arguments(
                        in("node/PeerNode", "a leader that is back goes on releasing its followers")
                                .was("released.remove(group);")
                                .is(""),
                        SkippingRule.RETURNING_LEADER_STAYS,
                        "sleeps or elects"),
                arguments(
                        in("host/GroupSleep", "a group sleeps between two commands")
                                .was("|| staysAwake()")
                                .is(""),
                        SkippingRule.THIN_LOAD_IS_CALM,
                        "sleeps or elects"),
                arguments(
                        in("host/TickSkipping", "a leader never skips")
                                .was("&& heldTicks == 0")
                                .is("&& false"),
                        SkippingRule.THIN_LOAD_IS_CALM,
                        "a write takes"));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("mistakes")
    void aPlantedMistakeIsFound(PlantedMistake mistake, SkippingRule rule, String symptom) throws Exception {
        Method script = SEARCH.plant(mistake)
                .loadClass(SkippingRule.class.getName())
                .getMethod("brokenRule", String.class, long.class);
        // In some worlds, the mistake first breaks another rule.
        SEARCH.find(
                mistake,
                seed -> ((Optional<?>) script.invoke(null, rule.name(), seed))
                        .filter(broken -> broken.toString().contains(symptom)));
    }
}
