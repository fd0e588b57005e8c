package io.quorate.runtime.history;

import static io.quorate.api.FoundingRule.MAJORITY;
import static io.quorate.support.ReservedGroups.CALLS;
import static io.quorate.support.ReservedGroups.HOSTED_NODES;
import static io.quorate.support.ReservedGroups.SUBMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.HistoryStatus.Kind;
import io.quorate.api.NodeId;
import io.quorate.runtime.history.GateRig.Node;
import io.quorate.runtime.peer.PeerCalls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 meets node 2, whose hellos may be those of 0.4.0, 0.5.0 or 0.6.0. */
class ReleaseSignsTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final Duration HELLO_INTERVALS = Duration.ofSeconds(7);
    private static final int CLOCK_BYTES_OF_0_5_0 = 51;
    private static final int CLOCK_BYTES_OF_0_6_0 = 54;

    private final List<Envelope> delivered = new ArrayList<>();
    private GateRig rig;
    private Node node;

    @BeforeEach
    void start(@TempDir Path folder) {
        rig = new GateRig(folder);
        rig.unversioned.add("a2");
        rig.start(MAJORITY, "a1", "a2", "a3");
        node = rig.node("a1");
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private void receive(int group, int generation, int kind, int bytes) {
        node.gate.listen(group, (channel, envelope) -> delivered.add(envelope));
        Bytes payload = Bytes.wrap(new byte[bytes]);
        node.receives(
                new Envelope(GateRig.CLUSTER, group, generation, TWO, ONE, kind, payload),
                rig.node("a2").store.boot());
        rig.pass(HELLO_INTERVALS);
    }

    private PeerCalls askedCalls() {
        Node peer = rig.node("a2");
        PeerCalls calls = new PeerCalls(new PeerCalls.Route(GateRig.CLUSTER, TWO, peer.gate, CALLS), peer.lanes, 0);
        calls.start();
        node.gate.listen(SUBMIT, (channel, envelope) -> {});
        return calls;
    }

    private void assertRefused() {
        assertThat(delivered).isEmpty();
        assertThat(rig.passes("a2", "a1")).isFalse();
        assertThat(node.gate.send(Channel.MESSAGES, GateRig.message(ONE, TWO))).isFalse();
        assertThat(node.problems()).containsExactly(Kind.OLD_RELEASE);
        assertThat(node.logged.getLast().message())
                .contains("node 2 runs Quorate 0.5.0 or older", "each node to 0.6.0 first");
        assertThat(rig.passes("a3", "a1")).isTrue();
    }

    private void assertServed() {
        assertThat(rig.passes("a2", "a1")).isTrue();
        assertThat(node.gate.send(Channel.MESSAGES, GateRig.message(ONE, TWO))).isTrue();
        assertThat(node.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeWithoutAVersionIsRefusedUntilItIsUpgraded(boolean tellsSender) {
        rig.tellsSender = tellsSender;
        receive(HOSTED_NODES, 0, 0, 20);
        assertRefused();

        rig.stop("a2");
        rig.start(MAJORITY, "a2");
        receive(HOSTED_NODES, 1, 0, 20);
        assertServed();
    }

    @Test
    void aReplicaIsRefusedByTheLengthOfItsClockReading() {
        receive(SUBMIT, 0, 3, CLOCK_BYTES_OF_0_6_0);
        assertServed();

        delivered.clear();
        receive(SUBMIT, 0, 3, CLOCK_BYTES_OF_0_5_0);
        assertRefused();
    }

    @Test
    void anIdleReplicaIsRefusedIfItDoesNotKnowTheQuestion() {
        askedCalls();
        rig.pass(HELLO_INTERVALS);

        assertRefused();
    }

    @Test
    void aReplicaThatKnowsTheQuestionIsServedAlsoWithoutALeader() {
        askedCalls().serve("confirmed-members", (from, request) -> {
            throw new ConsensusError.NotLeader(Optional.empty()).asException();
        });
        rig.pass(HELLO_INTERVALS);

        assertThat(node.calls).isNotEmpty();
        assertThat(rig.node("a3").calls)
                .as("a peer with a version is not asked")
                .isEmpty();
        assertServed();
    }

    @Test
    void aServerAsksNoQuestionAndHasASignOfItsOwn() {
        node.gate.addSignOfOldRelease(envelope -> envelope.group() == 9);
        rig.pass(HELLO_INTERVALS);
        assertThat(rig.node("a2").calls).isEmpty();

        receive(9, 0, 1, 0);
        assertRefused();
    }
}
