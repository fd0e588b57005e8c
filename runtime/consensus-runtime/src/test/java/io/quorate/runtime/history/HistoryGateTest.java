package io.quorate.runtime.history;

import static io.quorate.api.FoundingRule.ALL;
import static io.quorate.api.FoundingRule.MAJORITY;
import static io.quorate.runtime.history.GateRig.voters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.ConsensusError;
import io.quorate.api.HistoryStatus.Kind;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Storage;
import io.quorate.runtime.history.GateRig.Node;
import io.quorate.runtime.host.Incarnations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that have a history admit only its nodes, whatever their lists and addresses say. */
class HistoryGateTest {
    private static final Duration SETTLE = Duration.ofSeconds(6);

    private GateRig rig;

    @BeforeEach
    void create(@TempDir Path folder) {
        rig = new GateRig(folder);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSecondHistoryIsRefusedAndNamed(boolean hasManyGroups) {
        rig.hasManyGroups = hasManyGroups;
        rig.start(MAJORITY, "a1", "a2");
        rig.stop("a1", "a2");
        rig.wipe("a2");
        rig.start(MAJORITY, "a2", "a3");
        rig.start(MAJORITY, "a1");

        assertThat(rig.passes("a2", "a3")).isTrue();
        assertThat(rig.passes("a1", "a3")).isFalse();
        assertThat(rig.passes("a3", "a1")).isFalse();
        Node first = rig.node("a1");
        assertThat(first.failure).isNull();
        assertThat(first.gate.links()).noneMatch(PeerLink::connected);
        assertThat(rig.node("a3").logged)
                .singleElement()
                .satisfies(problem -> assertThat(problem.message())
                        .contains("node 1 at a1", first.id().orElseThrow()));
        assertThat(first.gate.isOther(rig.node("a3").id().orElseThrow())).isTrue();
        assertThat(first.gate.isOther(first.id().orElseThrow())).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void swappedAddressesDoNoLastingHarm(boolean tellsSender) {
        rig.tellsSender = tellsSender;
        rig.start(ALL, "a1", "a2", "a3", "b1", "b2", "b3");
        rig.stop("a2", "b2");
        rig.redirects.put("a2", "b2");
        rig.redirects.put("b2", "a2");
        rig.start(ALL, "a2", "b2");
        assertThat(rig.passes("b1", "a2")).isFalse();
        assertThat(rig.node("a2").problems()).contains(Kind.OTHER_HISTORY);

        rig.redirects.clear();
        rig.pass(SETTLE);
        assertThat(rig.passes("a1", "a2")).isTrue();
        assertThat(rig.passes("b2", "b3")).isTrue();
        assertThat(rig.node("a2").problems()).isEmpty();
    }

    @Test
    void aStrangerGetsNothingFromThePassOfTheNodeWhoseAddressItTakes() {
        rig.start(ALL, "a1", "a2", "a3", "b1", "b2", "b3");

        assertThat(rig.passes("b1", "a2")).isFalse();
        assertThat(rig.passes("a1", "a2")).isTrue();
    }

    @Test
    void anEditedListChangesNoQuorumAndIsReportedAtOnce() {
        rig.start(ALL, "a1", "a2", "a3");
        rig.stop("a1");
        Node shortened = rig.start("a1", ALL, voters("a", 1));

        assertThat(shortened.gate.initialMembers().members()).isEqualTo(voters("a", 1, 2, 3));
        assertThat(shortened.logged)
                .singleElement()
                .satisfies(problem -> assertThat(problem.message()).contains("[1]", "[1, 2, 3]", "admin()"));
        rig.pass(SETTLE);
        assertThat(rig.passes("a1", "a2")).isTrue();
        assertThat(shortened.problems()).containsExactly(Kind.MEMBER_LIST);
    }

    @Test
    void aListOfAnyEarlierMembershipIsNoProblemAndRemovedFoundersAreNotCalled() {
        Node node = rig.start("a1", ALL, voters("a", 1, 2, 3));
        rig.start(ALL, "a2", "a3");
        node.changeMembers(5, voters("a", 1, 2, 4));
        rig.pass(SETTLE);
        node.changeMembers(9, voters("a", 1, 4));
        rig.pass(SETTLE);
        rig.stop("a1", "a2", "a3");

        node = rig.start("a1", ALL, voters("a", 1, 2, 4));
        node.changeMembers(9, voters("a", 1, 4));
        node.gate.updatePeers(voters("a", 1, 2, 3, 4));
        rig.pass(SETTLE);
        assertThat(node.logged).isEmpty();
        assertThat(node.peers).isEqualTo(voters("a", 1, 2, 4));
    }

    @Test
    void addedNodesWithALongerListCannotElectEachOther() {
        Node first = rig.start("a1", ALL, voters("a", 1));
        rig.start(ALL, "a2", "a3");
        assertThat(rig.passes("a2", "a1")).isFalse();

        first.changeMembers(4, voters("a", 1, 2, 3));
        rig.pass(Duration.ofSeconds(1));
        assertThat(rig.passes("a2", "a1")).isTrue();
        assertThat(rig.passes("a1", "a2")).isTrue();
        assertThat(rig.passes("a2", "a3")).isFalse();

        rig.node("a2").changeMembers(4, voters("a", 1, 2, 3));
        rig.pass(SETTLE);
        assertThat(rig.passes("a2", "a3")).isTrue();
        assertThat(rig.node("a2").problems()).isEmpty();

        rig.stop("a3");
        assertThat(rig.start("a3", MAJORITY, voters("a", 1, 2, 3))
                        .gate
                        .initialMembers()
                        .voters())
                .containsExactly(NodeId.of(1));
    }

    @Test
    void aNewNodeMayTakeTheAddressOfARemovedFounder() {
        Node first = rig.start("a1", MAJORITY, voters("a", 1));
        List<Member> both = voters("a", 1, 2);
        rig.start("a2", MAJORITY, both);
        first.changeMembers(4, both);
        rig.pass(SETTLE);
        rig.stop("a1", "a2");

        Node moved = rig.start("a2", MAJORITY, List.of(Member.voter(NodeId.of(2), "a1")));
        assertThat(moved.gate.initialMembers().learners()).containsExactly(NodeId.of(2));
    }

    @Test
    void aRestartedNodeAdmitsAPeerThatItDoesNotList() {
        rig.hasManyGroups = true;
        rig.start("a1", MAJORITY, voters("a", 1));
        rig.start("a2", MAJORITY, voters("a", 1, 2));
        rig.pass(SETTLE);
        rig.stop("a1");
        rig.start("a1", MAJORITY, voters("a", 1));
        rig.pass(SETTLE);

        assertThat(rig.passes("a2", "a1")).isTrue();
    }

    @Test
    void nodesWithManyGroupsMayMeetAfterTheyHaveBegun() {
        rig.hasManyGroups = true;
        Node one = rig.start("a1", MAJORITY, voters("a", 1, 2));
        rig.start("a2", MAJORITY, voters("a", 1, 2));
        Node three = rig.start("a3", MAJORITY, voters("a", 3, 4));
        rig.start("a4", MAJORITY, voters("a", 3, 4));
        rig.pass(SETTLE);
        assertThat(one.id()).isPresent().isNotEqualTo(three.id());

        one.gate.updatePeers(voters("a", 1, 2, 3));
        three.gate.updatePeers(voters("a", 1, 3, 4));
        rig.pass(SETTLE);
        assertThat(rig.passes("a1", "a3")).isTrue();
        assertThat(rig.node("a2").id()).isEqualTo(rig.node("a4").id());
    }

    @Test
    void aLateFounderWithAWrongListHearsNothingUntilItIsRestarted() {
        rig.start(MAJORITY, "a1", "a2");
        Node late = rig.start("a3", MAJORITY, voters("a", 1, 3));
        rig.pass(SETTLE);
        assertThat(late.problems()).containsExactly(Kind.MEMBER_LIST);
        assertThat(rig.passes("a1", "a3")).isFalse();

        rig.stop("a3");
        rig.start(MAJORITY, "a3");
        assertThat(rig.passes("a1", "a3")).isTrue();
        assertThat(rig.passes("a3", "a1")).isTrue();
    }

    @Test
    void aNodeWithOtherQuorumsNeitherFoundsNorVotes() {
        rig.start(MAJORITY, "a1");
        GroupSettings right = rig.settings;
        rig.settings = new GroupSettings("quorum = simple:1,3");
        rig.start(MAJORITY, "a2");
        assertThat(rig.node("a1").id()).isEmpty();
        assertThat(rig.node("a2").problems()).containsExactly(Kind.FOUNDERS_DIFFER);

        rig.settings = right;
        rig.start(MAJORITY, "a3");
        rig.pass(SETTLE);
        assertThat(rig.passes("a3", "a1")).isTrue();
        assertThat(rig.passes("a2", "a1")).isFalse();
        assertThat(rig.node("a2").problems()).containsExactly(Kind.FOUNDERS_DIFFER);
    }

    @Test
    void quorumsMayBeEditedOnlyAfterAChangeOfTheMembers() {
        rig.start(ALL, "a1", "a2", "a3");
        rig.node("a2").changeMembers(7, voters("a", 1, 2, 3));
        rig.pass(SETTLE);
        rig.stop("a1", "a2");
        rig.settings = new GroupSettings("quorum = simple:1,3");

        assertThatThrownBy(() -> rig.start(ALL, "a1"))
                .hasMessageContainingAll("simple:1,3", "majority", "put that back");
        rig.start("a2", ALL, voters("a", 1, 2, 3)).changeMembers(7, voters("a", 1, 2, 3));
        rig.pass(SETTLE);
        assertThat(rig.passes("a2", "a3")).isTrue();
    }

    @Test
    void theFirstEnginesQuorumsDoNotCountAfterAChangeOfEngine() {
        rig.start(ALL, "a1", "a2", "a3");
        rig.stop("a1");
        rig.logs = List.of(1 << 16);
        rig.settings = new GroupSettings("quorum = simple:2,2");
        rig.start(ALL, "a1");

        assertThat(rig.passes("a1", "a2")).isTrue();
    }

    @Test
    void quorumsForTheGrownGroupAreNotAppliedToItsFounders() {
        List<Member> grown = voters("a", 1, 2, 3, 4);
        rig.start(ALL, "a1", "a2", "a3");
        rig.node("a1").changeMembers(7, grown);
        rig.pass(SETTLE);
        rig.stop("a1");
        rig.settings = new GroupSettings("quorum = grid:2x2");

        assertThat(rig.start("a1", ALL, grown).gate.initialMembers().members()).isEqualTo(grown);
    }

    @Test
    void aReplacementJoinsOnlyTheHistoryWhoseStateItHas() {
        rig.start(ALL, "a1", "a2", "a3", "b1", "b2", "b3");
        Optional<String> own = rig.node("a1").id();
        rig.stop("a3");
        rig.wipe("a3");
        try (Storage storage = rig.open("a3")) {
            HistoryStore.reserveFor(own.orElseThrow(), storage);
            Incarnations.replaceAt(9, storage, 0);
        }
        rig.redirects.putAll(Map.of("a1", "b1", "a2", "b2", "a3", "b3", "b3", "a3"));
        rig.start(ALL, "a3");
        assertThat(rig.node("a3").id()).isEmpty();

        rig.redirects.clear();
        rig.pass(SETTLE);
        assertThat(rig.node("a3").id()).isEqualTo(own);
    }

    @Test
    void aVoterThatOutweighsTheOthersFoundsAloneAndStopsOnceWiped() {
        rig.settings = new GroupSettings("quorum = weighted:1=3,2=1,3=1");
        rig.start(MAJORITY, "a2", "a3");
        assertThat(rig.node("a2").id()).isEmpty();
        rig.start(MAJORITY, "a1");
        assertThat(rig.passes("a1", "a2")).isTrue();

        rig.stop("a1");
        rig.wipe("a1");
        rig.start(MAJORITY, "a1");
        assertThat(rig.node("a1").failure).isInstanceOf(ConsensusError.Amnesia.class);
        assertThat(rig.node("a1").gate.holdsEngine()).isTrue();
    }

    @Test
    void aVoterThatOutweighsTheOthersWaitsForThemByDefault() {
        rig.settings = new GroupSettings("quorum = weighted:1=3,2=1,3=1");
        rig.start(ALL, "a1", "a2");
        assertThat(rig.node("a1").gate.holdsEngine()).isTrue();
        assertThat(rig.node("a1").logged)
                .singleElement()
                .satisfies(waits -> assertThat(waits.message()).contains("waits for the nodes [3]"));

        rig.start(ALL, "a3");
        assertThat(rig.node("a1").gate.holdsEngine()).isFalse();
        assertThat(rig.passes("a1", "a3")).isTrue();
    }
}
