package io.quorate.runtime.history;

import static io.quorate.api.FoundingRule.MAJORITY;
import static io.quorate.runtime.history.GateRig.voters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.HistoryStatus.Kind;
import io.quorate.api.NodeId;
import io.quorate.api.Storage;
import io.quorate.runtime.history.GateRig.Node;
import io.quorate.runtime.support.Fields;
import io.quorate.support.ReservedGroups;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Storages of 0.3.0, whose bytes are written here as that release writes them, and its peers. */
class OlderBuildsTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final Envelope FROM_TWO = GateRig.message(TWO, ONE);
    private static final Duration MOMENT = Duration.ofMillis(100);

    private GateRig rig;

    @BeforeEach
    void create(@TempDir Path folder) {
        rig = new GateRig(folder);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private UUID incarnation(String name) {
        try (Storage storage = rig.open(name)) {
            return storage.incarnation();
        }
    }

    /** Gives a node the record of a boot handshake that has met these peers. */
    private void hasMet(String name, String... peers) {
        Bytes note = Fields.write(out -> {
            out.write(new byte[] {1, 1});
            out.writeLong(0);
            out.write(new byte[8]);
            out.writeInt(peers.length);
            for (String peer : peers) {
                out.writeInt(Integer.parseInt(peer.substring(1)));
                writeBoot(out, incarnation(peer), 1, 5);
            }
        });
        try (Storage storage = rig.open(name)) {
            storage.putNote(rig.hasManyGroups ? ReservedGroups.HOSTED_BOOTS : 0, note);
        }
    }

    private static void writeBoot(DataOutputStream out, UUID incarnation, long number, long lsn) throws IOException {
        Fields.uuid(out, incarnation);
        out.writeLong(number);
        Fields.uuid(out, new UUID(1, 1));
        out.writeLong(lsn);
    }

    /** Whether the envelope passes when its sender repeats it. */
    private boolean passes(Node node, Envelope envelope, UUID incarnation) {
        node.receives(envelope, incarnation);
        rig.pass(MOMENT);
        return node.receives(envelope, incarnation);
    }

    private Node upgradedFirst() {
        hasMet("a1", "a2", "a3");
        return rig.start("a1", MAJORITY, voters("a", 1, 2, 3));
    }

    @Test
    void anUpgradedNodeHasAHistoryAtOnceAndRefusesItsPeersUntilTheirUpgrade() {
        Node node = upgradedFirst();
        rig.mute.add("a2");
        hasMet("a2", "a1", "a3");
        UUID presented = incarnation("a2");
        rig.start(MAJORITY, "a2");

        assertThat(node.id()).isPresent();
        assertThat(passes(node, FROM_TWO, presented)).isFalse();
        assertThat(node.logged)
                .singleElement()
                .satisfies(problem -> assertThat(problem.message())
                        .contains("node 2 runs Quorate 0.5.0 or older", "upgrade them together"));
        assertThat(node.gate.links().get(0).problem().orElseThrow()).contains("0.5.0 or older");

        rig.mute.clear();
        rig.pass(Duration.ofSeconds(2));
        assertThat(rig.passes("a2", "a1")).isTrue();
        assertThat(node.problems()).isEmpty();
    }

    @Test
    void anOldPeerIsSentNothing() {
        hasMet("a1", "a2");
        Node node = rig.start("a1", MAJORITY, voters("a", 1, 2));
        passes(node, FROM_TWO, incarnation("a2"));
        long sent = rig.hellos;

        rig.pass(Duration.ofSeconds(3));
        node.gate.send(Channel.MESSAGES, GateRig.message(ONE, TWO));

        assertThat(rig.hellos).isEqualTo(sent);
    }

    @Test
    void anOldStrangerDoesNotShutOutThePeerWithItsNumber() {
        Node node = upgradedFirst();
        hasMet("a2", "a1", "a3");
        rig.start(MAJORITY, "a2");

        assertThat(passes(node, FROM_TWO, incarnation("b2"))).isFalse();
        assertThat(node.gate.send(Channel.MESSAGES, GateRig.message(ONE, TWO))).isTrue();
        assertThat(rig.passes("a2", "a1")).isTrue();
    }

    @Test
    void nodesThatKnowDifferentStoragesOfAReplacedPeerGetOneHistory() {
        hasMet("a1", "a2", "a3");
        hasMet("a2", "a1", "b3");
        rig.start(MAJORITY, "a1", "a2");

        assertThat(rig.passes("a1", "a2")).isTrue();
        assertThat(rig.node("a1").id()).isEqualTo(rig.node("a2").id());
    }

    @Test
    void historiesThatSplitBeforeTheUpgradeStayApart() {
        hasMet("a1", "b2");
        hasMet("a3", "a2");
        rig.start(MAJORITY, "a1", "a3");

        assertThat(rig.passes("a1", "a3")).isFalse();
    }

    @Test
    void aSecondFoundingDoesNotMergeWithAnInheritedHistoryThroughANewNode() {
        History.NodeStorage three = new History.NodeStorage(NodeId.of(3), incarnation("a3"));
        History.NodeStorage first = new History.NodeStorage(ONE, incarnation("a1"));
        History.NodeStorage wiped = new History.NodeStorage(ONE, incarnation("b1"));
        History inherited = History.of(History.Origin.INHERITED, voters("a", 1, 2, 3), 0, List.of(first, three));
        History second = History.of(History.Origin.FOUNDED, voters("a", 1, 2, 3), 0, List.of(wiped, three));

        assertThat(inherited.isSameAs(second)).isFalse();
        assertThat(second.isSameAs(inherited)).isFalse();
    }

    @Test
    void emptyNodesFoundNothingBesideAnOldPeer() {
        Node first = rig.start("a1", MAJORITY, voters("a", 1, 2, 3));
        Node third = rig.start("a3", MAJORITY, voters("a", 1, 2, 3));
        UUID presented = incarnation("a2");
        for (int second = 0; second < 20; second++) {
            first.receives(FROM_TWO, presented);
            third.receives(GateRig.message(TWO, NodeId.of(3)), presented);
            rig.pass(Duration.ofSeconds(1));
        }

        assertThat(first.id()).isEmpty();
        assertThat(third.id()).isEmpty();
        assertThat(first.problems()).containsExactly(Kind.OLD_RELEASE);
    }

    @Test
    void anOlderPeerIsRecognizedByItsSilenceIfTheTransportDoesNotTell() {
        rig.tellsSender = false;
        Node node = upgradedFirst();
        assertThat(passes(node, FROM_TWO, incarnation("a2"))).isFalse();

        assertThat(node.problems()).isEmpty();

        rig.pass(Duration.ofSeconds(3));
        assertThat(passes(node, FROM_TWO, incarnation("a2"))).isFalse();
        assertThat(node.problems()).containsExactly(Kind.OLD_RELEASE);
    }

    @Test
    void theMembersThatTheEngineHasStoredWinOverAListThatGrewWithTheUpgrade() {
        hasMet("a1", "a2", "a3");
        hasMet("a2", "a1", "a3");
        for (String name : List.of("a1", "a2")) {
            rig.start(name, MAJORITY, voters("a", 1, 2, 3, 4, 5)).changeMembers(0, voters("a", 1, 2, 3));
        }
        rig.pass(Duration.ofSeconds(6));

        assertThat(rig.passes("a1", "a2")).isTrue();
        assertThat(rig.node("a1").gate.status().problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.description()).endsWith("its group has [1, 2, 3]"));
    }

    @Test
    void votersThatWereNeverMetAreReportedAndMayBeTakenBack() {
        hasMet("a1", "a2", "a3");
        Node node = rig.start("a1", MAJORITY, voters("a", 1, 2, 3, 4, 5));
        assertThat(node.logged)
                .singleElement()
                .satisfies(problem -> assertThat(problem.description()).contains("never met the voters [4, 5]"));

        rig.stop("a1");
        node = rig.start("a1", MAJORITY, voters("a", 1, 2, 3));
        assertThat(node.gate.initialMembers().members()).isEqualTo(voters("a", 1, 2, 3));
        assertThat(node.logged).isEmpty();
    }

    @Test
    void nodesWithManyGroupsDoNotSplitOverANodeThatIsGone() {
        rig.hasManyGroups = true;
        hasMet("a1", "a2", "a4");
        hasMet("a2", "a1", "b4");
        rig.start(MAJORITY, "a1", "a2");

        assertThat(rig.passes("a1", "a2")).isTrue();
    }

    @Test
    void aSoleNodeDoesNotUpgradeToALongerList() {
        hasMet("a1");
        assertThatThrownBy(() -> rig.start("a1", MAJORITY, voters("a", 1, 2, 3)))
                .hasMessageContaining("start it once with only itself");

        assertThat(rig.start("a1", MAJORITY, voters("a", 1)).id()).isPresent();
    }
}
