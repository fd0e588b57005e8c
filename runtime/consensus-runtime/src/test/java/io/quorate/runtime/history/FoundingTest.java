package io.quorate.runtime.history;

import static io.quorate.api.FoundingRule.ALL;
import static io.quorate.api.FoundingRule.MAJORITY;
import static io.quorate.api.FoundingRule.MANUAL;
import static io.quorate.runtime.history.GateRig.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.HistoryStatus.Kind;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.history.GateRig.Node;
import io.quorate.runtime.host.BootTokens;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When nodes without data begin a history, and when they must not. */
class FoundingTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private GateRig rig;

    @BeforeEach
    void create(@TempDir Path folder) {
        rig = new GateRig(folder);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @Test
    void allVotersFoundOnceTheyHaveListenedAndThenSayLittle() {
        for (String name : new String[] {"a1", "a2", "a3"}) {
            rig.start(name, ALL, voters("a", 1, 2, 3));
        }
        assertThat(rig.passes("a1", "a2")).isFalse();
        rig.pass(Duration.ofSeconds(2));
        assertThat(rig.node("a1").id()).isEmpty();
        rig.pass(Duration.ofSeconds(1));

        assertThat(rig.node("a1").id()).isPresent().isEqualTo(rig.node("a3").id());
        assertThat(rig.passes("a1", "a2")).isTrue();
        long sent = rig.hellos;
        rig.pass(LONG);
        assertThat(rig.hellos - sent).isLessThanOrEqualTo(6 * LONG.toSeconds());
        assertThat(rig.node("a1").logged).isEmpty();
    }

    /** Bootstraps the first voters, adds the others up to node 5, and wipes the first ones. */
    private void growAndWipe(int... first) {
        List<Member> all = voters("a", 1, 2, 3, 4, 5);
        IntStream.of(first).forEach(id -> rig.start("a" + id, ALL, voters("a", first)));
        rig.pass(LONG);
        IntStream.of(first).forEach(id -> rig.node("a" + id).changeMembers(9, all));
        for (int id = first.length + 1; id <= all.size(); id++) {
            Node added = rig.start("a" + id, ALL, all);
            rig.pass(Duration.ofSeconds(2));
            added.changeMembers(9, all);
        }
        rig.pass(LONG);
        for (int id : first) {
            rig.stop("a" + id);
            rig.wipe("a" + id);
        }
        rig.pass(LONG);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 700, 1_400, 2_100})
    void allFirstVotersOfAGrownGroupHearItsCallsBeforeTheyFound(int laterMillis) {
        growAndWipe(1, 2);
        rig.pass(Duration.ofMillis(laterMillis));
        rig.start("a1", ALL, voters("a", 1, 2));
        rig.start("a2", ALL, voters("a", 1, 2));
        rig.pass(LONG);

        assertThat(rig.node("a1").failure).isInstanceOf(ConsensusError.Amnesia.class);
        assertThat(rig.node("a1").id()).isEmpty();
        assertThat(rig.node("a2").id()).isEmpty();
    }

    @Test
    void aLoneVoterThatItsGroupHasCalledFoundsOnlyOnRequestAndOnlyOnceThatIsGone() {
        growAndWipe(1);
        Node called = rig.start("a1", ALL, voters("a", 1));
        rig.pass(LONG);
        called.gate.found();
        rig.pass(LONG);
        assertThat(called.gate.holdsEngine()).isTrue();
        assertThat(called.problems()).containsExactly(Kind.MEMBER_LIST);

        rig.stop("a1", "a2", "a3", "a4", "a5");
        Node alone = rig.start("a1", ALL, voters("a", 1));
        rig.pass(LONG);
        assertThat(alone.gate.holdsEngine()).isTrue();
        assertThat(alone.problems()).containsExactly(Kind.NOT_FOUNDED);

        alone.gate.found();
        rig.pass(Duration.ofMillis(10));
        assertThat(alone.gate.holdsEngine()).isFalse();
    }

    @Test
    void aLoneVoterWaitsForTheHelloOfANodeThatSendsEnvelopes() {
        Node lone = rig.start("a1", ALL, voters("a", 1));
        rig.pass(Duration.ofSeconds(2));
        lone.receives(GateRig.message(NodeId.of(2), NodeId.of(1)), BootTokens.of(new UUID(1, 2)));

        rig.pass(Duration.ofSeconds(4));
        assertThat(lone.id()).isEmpty();
        rig.pass(Duration.ofSeconds(3));
        assertThat(lone.id()).isPresent();
    }

    @Test
    void aLoneVoterHonoursTheRuleManual() {
        Node lone = rig.start("a1", MANUAL, voters("a", 1));
        rig.pass(LONG);
        assertThat(lone.gate.holdsEngine()).isTrue();

        lone.gate.found();
        rig.pass(Duration.ofMillis(10));
        assertThat(lone.id()).isPresent();
    }

    @Test
    void aMajorityFoundsAndTheLastVoterJoins() {
        rig.start(MAJORITY, "a2", "a3");
        String id = rig.node("a2").id().orElseThrow();
        rig.start(MAJORITY, "a1");

        assertThat(rig.node("a1").id()).contains(id);
        assertThat(rig.node("a3").id()).contains(id);
        assertThat(rig.passes("a1", "a3")).isTrue();
    }

    @Test
    void theRuleAllWaitsForEveryVoterOrForARequest() {
        rig.start(ALL, "a1", "a2");
        long sent = rig.hellos;
        rig.pass(LONG);
        assertThat(rig.hellos - sent).isLessThanOrEqualTo(8 * LONG.toSeconds());
        assertThat(rig.node("a1").id()).isEmpty();
        assertThat(rig.node("a1").logged)
                .singleElement()
                .satisfies(waits -> assertThat(waits.message()).contains("[3]", "Replica.found"));

        rig.node("a1").gate.found();
        rig.pass(Duration.ofSeconds(3));
        assertThat(rig.node("a2").id()).isPresent().isEqualTo(rig.node("a1").id());
        assertThat(rig.node("a1").problems()).isEmpty();
    }

    @Test
    void aRequestNeedsAMajorityAndEndsWithTheBoot() {
        rig.start(MANUAL, "a1");
        rig.node("a1").gate.found();
        rig.pass(LONG);
        assertThat(rig.node("a1").id()).isEmpty();

        rig.stop("a1");
        rig.start(MANUAL, "a1", "a2", "a3");
        assertThat(rig.node("a1").id()).isEmpty();
        assertThat(rig.node("a1").problems()).containsExactly(Kind.NOT_FOUNDED);
    }

    @Test
    void aMajorityWaitsForAMemberThatIsConnectedAndSlowToAnswer() {
        rig.start(MAJORITY, "a1", "a2");
        rig.stop("a2");
        rig.wipe("a2");
        rig.mute.add("a1");
        rig.start(MAJORITY, "a2", "a3");
        assertThat(rig.node("a3").id()).isEmpty();

        rig.mute.clear();
        rig.pass(Duration.ofSeconds(2));
        assertThat(rig.node("a3").id()).isEqualTo(rig.node("a1").id());
        assertThat(rig.node("a2").failure).isInstanceOf(ConsensusError.Amnesia.class);
        assertThat(rig.node("a1").problems()).containsExactly(Kind.DATA_LOST);
    }

    /** Nodes 1 and 2 have lost contact, and only node 1 has seen node 3 before it was wiped. */
    private void wipeALateFounderThatOnlyNodeOneKnows() {
        rig.start(MAJORITY, "a1", "a2");
        rig.cut.addAll(List.of("a1-a2", "a2-a3"));
        rig.start(MAJORITY, "a3");
        rig.stop("a3");
        rig.wipe("a3");
        rig.cut.remove("a2-a3");
    }

    @Test
    void aWipedNodeDoesNotJoinThroughAPeerThatHasMissedIt() {
        wipeALateFounderThatOnlyNodeOneKnows();
        rig.start(MAJORITY, "a3");

        assertThat(rig.node("a3").failure).isInstanceOf(ConsensusError.Amnesia.class);
        assertThat(rig.node("a3").id()).isEmpty();
    }

    @Test
    void aNodeRemembersThatItHasLostItsDataWhenTheWitnessIsGone() {
        wipeALateFounderThatOnlyNodeOneKnows();
        rig.start(MAJORITY, "a3");
        rig.stop("a3");
        rig.stop("a1");

        rig.start(MAJORITY, "a3");

        assertThat(rig.node("a3").failure).isInstanceOf(ConsensusError.Amnesia.class);
        assertThat(rig.node("a3").id()).isEmpty();
    }

    @Test
    void aPassEndsWhenANodeLearnsOfAFounderThatItsPeerHasNotConfirmed() {
        wipeALateFounderThatOnlyNodeOneKnows();
        rig.cut.add("a1-a3");
        rig.start(MAJORITY, "a3");
        assertThat(rig.passes("a3", "a2")).isTrue();

        assertThat(rig.passes("a1", "a2")).isFalse();
        assertThat(rig.passes("a2", "a1")).isFalse();
    }

    @Test
    void aWipedNodeThatWasToldSoMakesNoMajority() {
        rig.start(MAJORITY, "a1", "a2");
        rig.stop("a2");
        rig.wipe("a2");
        rig.start(MAJORITY, "a2");
        rig.stop("a1", "a2");
        rig.start(MAJORITY, "a2", "a3");
        rig.pass(LONG);

        assertThat(rig.node("a2").id()).isEmpty();
        assertThat(rig.node("a3").id()).isEmpty();
    }

    @Test
    void aNewNodeThatHasCalledAnotherClusterStillFoundsItsOwn() {
        rig.start(ALL, "a1", "a2", "a3");
        rig.stop("a2");
        rig.redirects.put("b1", "a1");
        rig.redirects.put("a2", "b2");
        rig.start(ALL, "b2");
        assertThat(rig.node("b2").failure).isInstanceOf(ConsensusError.Amnesia.class);

        rig.stop("b2");
        rig.redirects.clear();
        rig.start(ALL, "b1", "b2", "b3", "a2");
        assertThat(rig.node("b2").id()).isPresent().isNotEqualTo(rig.node("a2").id());
        assertThat(rig.passes("b2", "b1")).isTrue();
        assertThat(rig.node("a1").problems()).isEmpty();
    }

    @Test
    void aCallerThatDoesNotHearTheNodeDecidesNothing() {
        rig.start(MAJORITY, "a1", "a2");
        rig.redirects.put("a3", "b3");
        rig.start(MAJORITY, "b3");

        assertThat(rig.node("b3").id()).isEmpty();
        assertThat(rig.node("b3").store.record().isWarned()).isFalse();
    }

    @Test
    void newNodesHearAMemberThatDoesNotListThemAndNeverFoundWithoutIt() {
        Node first = rig.start("a1", MAJORITY, voters("a", 1));
        rig.pass(LONG);
        rig.start(MAJORITY, "a2", "a3");
        assertThat(rig.node("a2").logged)
                .singleElement()
                .satisfies(waits -> assertThat(waits.message()).contains("admin()"));
        assertThat(first.gate.links()).isEmpty();

        rig.stop("a1", "a2", "a3");
        rig.start(MAJORITY, "a2", "a3");
        rig.pass(LONG);
        assertThat(rig.node("a2").id()).isEmpty();
    }

    @Test
    void nodesWithDifferentListsDoNotFoundTogether() {
        rig.start("a1", MAJORITY, voters("a", 1, 2));
        rig.start(MAJORITY, "a2");
        rig.pass(LONG);

        assertThat(rig.node("a1").id()).isEmpty();
        assertThat(rig.node("a2").problems()).containsExactly(Kind.FOUNDERS_DIFFER);
    }

    @Test
    void emptyNodesDoNotOutvoteARestoredOne() throws IOException {
        rig.restore("a1", "monday");
        rig.start(MAJORITY, "a1", "a2", "a3");
        rig.pass(LONG);
        assertThat(rig.node("a2").id()).isEmpty();
        assertThat(rig.node("a2").problems()).containsExactly(Kind.FOUNDERS_DIFFER);

        rig.stop("a2");
        rig.wipe("a2");
        rig.restore("a2", "monday");
        rig.start(MAJORITY, "a2");
        assertThat(rig.passes("a3", "a1")).isTrue();
    }

    @Test
    void aNodeWithAnotherBackupStaysOut() throws IOException {
        rig.restore("a1", "monday");
        rig.restore("a2", "monday");
        rig.restore("a3", "friday");
        rig.start(MAJORITY, "a1", "a2", "a3");
        rig.pass(LONG);

        assertThat(rig.passes("a1", "a2")).isTrue();
        assertThat(rig.passes("a3", "a2")).isFalse();
        assertThat(rig.node("a3").problems()).containsExactly(Kind.FOUNDERS_DIFFER);
    }
}
