package io.quorate.runtime.dual;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.TransportChange;
import io.quorate.api.TransportChangeStatus;
import io.quorate.runtime.host.ManualLanes;
import io.quorate.support.ReservedGroups;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What node 1 makes of its peers 2 and 3. */
class ChangeWatchTest {

    private static final ClusterId CLUSTER = new ClusterId("test");
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);
    private static final String TARGET = "new without TLS";

    private final FakePort main = new FakePort();
    private final FakePort second = new FakePort();
    private final ManualLanes lanes = new ManualLanes();
    private final List<Runnable> senders = new ArrayList<>();
    private final List<NodeId> ofOtherHistory = new ArrayList<>();

    private boolean hasFailed;

    private ChangeWatch start(int step) {
        DualTransport dual = new DualTransport(
                main,
                second,
                new Handshake(CLUSTER, ONE, new UUID(0, 1), "raft", 1, 100),
                new TransportChange(step, "new", Map.of()));
        dual.updatePeers(List.of(Member.voter(TWO, "b:1"), Member.voter(THREE, "c:1")));
        ChangeWatch watch = new ChangeWatch(
                dual,
                () -> dual.links().stream()
                        .map(link -> ofOtherHistory.contains(link.peer()) ? link.refused("other") : link)
                        .toList(),
                () -> hasFailed,
                lanes);
        watch.start();
        lanes.runAll();
        return watch;
    }

    private static ChangeNote note(int step) {
        return new ChangeNote(step, TARGET, 100, List.of(), List.of());
    }

    private void runs(NodeId peer, ChangeNote note, FakePort... ports) {
        Envelope envelope = new Envelope(CLUSTER, ReservedGroups.TRANSPORT_CHANGE, 0, peer, ONE, 0, note.encode());
        for (FakePort port : ports) {
            port.connect(peer);
            senders.add(() -> port.listener(envelope.group()).onEnvelope(Channel.MESSAGES, envelope));
        }
    }

    private TransportChangeStatus after(int seconds, ChangeWatch watch) {
        for (int i = 0; i < 4 * seconds; i++) {
            senders.forEach(Runnable::run);
            lanes.pass(TimeUnit.MILLISECONDS.toNanos(250));
        }
        return watch.status();
    }

    private void assertUnsafe(ChangeWatch watch, String... texts) {
        TransportChangeStatus status = after(3, watch);
        assertThat(status.safeStep()).isEmpty();
        assertThat(status.concern().message()).contains(texts).doesNotContain("is safe");
    }

    @Test
    void step2IsSafeWhileAllReachEachOthersSecondPorts() {
        ChangeWatch watch = start(1);
        runs(TWO, note(1), main, second);
        runs(THREE, note(2), second);

        TransportChangeStatus status = after(1, watch);
        assertThat(status.safeStep()).hasValue(2);
        assertThat(status.concern().message())
                .isEqualTo(
                        "the change of the transport to new without TLS is not complete: nodes 1 and 2 at step 1, node 3 at step 2; step 2 is safe: restart nodes 1 and 2 with it, one at a time");
        assertThat(ChangeNote.decode(second.sent.get(second.sent.size() - 1).payload()))
                .isEqualTo(new ChangeNote(1, TARGET, 100, List.of(THREE), List.of()));

        second.disconnect(THREE);
        assertThat(after(1, watch).safeStep()).isEmpty();
        assertUnsafe(watch, "node 3 unknown", "then node 3 may have wrong settings");
    }

    @Test
    void aNodeWithOnePortHasNotBegun() {
        ChangeWatch watch = start(1);
        runs(TWO, note(1), main, second);
        main.connect(THREE);
        assertUnsafe(watch, "node 3 at step 0", "restart node 3 with step 1");
    }

    @Test
    void aNodeWithOnePortHasFinishedOnlyIfItStaysSilent() {
        ChangeWatch watch = start(2);
        runs(TWO, note(2), main, second);
        main.connect(THREE);
        assertThat(after(1, watch).safeStep()).isEmpty();

        TransportChangeStatus status = after(2, watch);
        assertThat(status.steps().get(THREE)).hasValue(3);
        assertThat(status.safeStep()).hasValue(3);
    }

    @Test
    void aNodeThatHangsIsUnknown() {
        ChangeWatch watch = start(2);
        runs(THREE, note(2), main, second);
        Runnable[] ofThree = senders.toArray(Runnable[]::new);
        runs(TWO, note(2), main, second);
        assertThat(after(1, watch).safeStep()).hasValue(3);

        senders.removeAll(List.of(ofThree));
        assertThat(after(5, watch).steps().get(THREE)).isEmpty();
        assertUnsafe(watch, "node 3 unknown");
    }

    @Test
    void aNodeOfAnotherHistoryIsUnknown() {
        ChangeWatch watch = start(1);
        runs(TWO, note(1), main, second);
        runs(THREE, note(1), main, second);
        ofOtherHistory.add(THREE);
        assertUnsafe(watch, "node 3 unknown");
    }

    @Test
    void aLinkCountsOnlyIfItWorksInBothDirections() {
        ChangeWatch watch = start(1);
        runs(TWO, note(1), main, second);
        runs(THREE, note(1), main);
        assertUnsafe(watch, "node 1 reaches node 3 at its second port", "c:101 refuses");

        second.connect(THREE);
        assertUnsafe(watch, "node 1 reaches node 3 at its second port");

        runs(THREE, note(1), second);
        second.disconnect(THREE);
        assertUnsafe(watch, "node 1 reaches node 3 at its second port");
    }

    @Test
    void theLinksBetweenOthersCount() {
        ChangeWatch watch = start(2);
        runs(TWO, note(2), main, second);
        runs(THREE, new ChangeNote(2, TARGET, 100, List.of(TWO), List.of()), main, second);
        assertUnsafe(watch, "node 3 reaches node 2 at its main port");
    }

    @Test
    void undoingStep1NeedsTheOldLinks() {
        ChangeWatch watch = start(1);
        runs(TWO, note(1), main, second);
        assertThat(after(1, watch).concern().message()).doesNotContain("undoing");

        runs(THREE, new ChangeNote(1, TARGET, 100, List.of(TWO), List.of()), main, second);
        TransportChangeStatus status = after(1, watch);
        assertThat(status.safeStep()).hasValue(2);
        assertThat(status.concern().message())
                .endsWith("undoing step 1 is not safe: node 3 misses node 2 at its main port");
    }

    @Test
    void undoingStep2NeedsTheSecondPorts() {
        ChangeWatch watch = start(2);
        runs(TWO, note(2), main);
        runs(THREE, note(2), main, second);
        assertThat(after(1, watch).concern().message())
                .endsWith("undoing step 2 is not safe: node 1 misses node 2 at its second port");
    }

    @Test
    void notesGoOnlyOverConnectedLinksAndEndWithAFailure() {
        ChangeWatch watch = start(1);
        runs(TWO, note(1), main);
        after(1, watch);
        assertThat(main.sent).isNotEmpty();
        assertThat(main.refused + second.refused).isZero();

        hasFailed = true;
        main.sent.clear();
        after(1, watch);
        assertThat(main.sent).isEmpty();
    }

    @Test
    void differentChangesAreNamed() {
        ChangeWatch watch = start(1);
        runs(TWO, note(1), main, second);
        runs(THREE, new ChangeNote(1, TARGET, 1_000, List.of(), List.of()), main, second);
        assertUnsafe(watch, "the same change", "node 3 changes to new without TLS with the port offset 1000");
    }

    @Test
    void aNodeThatIsTwoStepsAheadIsNamed() {
        ChangeWatch watch = start(1);
        runs(TWO, note(2), second);
        main.connect(THREE);
        assertUnsafe(watch, "restart node 2 with step 1, since");
    }

    @Test
    void aNodeThatReachesNobodySuspectsItself() {
        assertUnsafe(
                start(2),
                "nodes 2 and 3 unknown",
                "then node 1 may have wrong settings, or be two steps",
                "at most one away from the others");
    }

    @Test
    void notesKeepTheirBytesAndMayGrow() {
        ChangeNote note = new ChangeNote(2, "a", 100, List.of(THREE), List.of());
        String bytes = "0200016100000064000000010000000300000000";
        assertThat(note.encode().toHex()).isEqualTo(bytes);
        assertThat(ChangeNote.decode(Bytes.wrap(HexFormat.of().parseHex(bytes + "ff"))))
                .isEqualTo(note);
    }
}
