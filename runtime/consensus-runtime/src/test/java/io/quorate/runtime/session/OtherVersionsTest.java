package io.quorate.runtime.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ClusterId;
import io.quorate.api.EngineContext;
import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import io.quorate.runtime.forward.ForwardLink;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.support.Fields;
import io.quorate.support.session.ClockReadings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Node 1 of three has version 2, and has just started. Time passes by hand. */
class OtherVersionsTest {

    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId SECOND = NodeId.of(2);
    private static final NodeId THIRD = NodeId.of(3);
    private static final Membership MEMBERS = Membership.initial(Member.voters("n1", "n2", "n3"));
    private static final EngineStatus STATUS = new EngineStatus(
            SELF,
            "",
            EngineStatus.Health.RUNNING,
            "",
            false,
            Optional.empty(),
            1,
            0,
            0,
            0,
            MEMBERS,
            List.of(),
            Optional.empty());

    private long nanos;
    private List<PeerLink> links = List.of();
    private VersionTable table = VersionTable.NONE;
    private final Announcements announcements = new Announcements(SELF, 2, () -> 0, () -> nanos);
    private final OtherVersions others = new OtherVersions(newClocks(), () -> table, 0);

    private PeerClocks newClocks() {
        ClusterId cluster = new ClusterId("test");
        Transport transport = LeaderRig.fake(Transport.class, (method, arguments) -> switch (method) {
            case "payloadBytesMax", "carriedBytesMax" -> 1 << 20;
            case "links" -> links;
            default -> true;
        });
        return new PeerClocks(
                new EngineContext(cluster, 0, 0, SELF, MEMBERS, transport, null, null, null, null, 1),
                new ForwardLink(
                        new PeerCalls.Route(cluster, SELF, transport, 1), new ForwardLink.Sizes(1 << 20, 1 << 20)),
                new ClockReadings(() -> 0, () -> nanos),
                announcements,
                () -> 0,
                false,
                () -> false,
                () -> false);
    }

    private void connect(NodeId... peers) {
        links = Stream.of(peers)
                .map(id -> new PeerLink(id, "", true, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, Optional.empty(), -1))
                .toList();
    }

    private void hear(NodeId peer, int version) {
        Announcements its = new Announcements(peer, version, () -> 0, () -> 0);
        its.onDecodingServed();
        announcements.read(peer, Fields.write(its::writeOwn).asByteBuffer());
    }

    private OtherVersions.Needs needsAfter(long millis) {
        nanos += TimeUnit.MILLISECONDS.toNanos(millis);
        others.ask(MEMBERS, nanos);
        return others.needs(STATUS, Set.of(), nanos);
    }

    @Test
    void waitsForConnectionsOnlyAtTheStart() {
        connect(SECOND);
        hear(SECOND, 2);

        assertThat(needsAfter(0).isWaiting()).isTrue();
        assertThat(needsAfter(2_000)).isEqualTo(new OtherVersions.Needs(new TreeMap<>(), false, false));
        others.onPassed(MEMBERS, nanos);
        assertThat(others.mayExist()).as("while the third may have any version").isTrue();

        connect(SECOND, THIRD);
        assertThat(needsAfter(60_000).isWaiting()).isTrue();
    }

    @Test
    void needsNoCheckIfTheTableHasTheSameVersionForAMemberThatIsDown() {
        table = VersionTable.NONE.with(Map.of(SELF, 2, SECOND, 2, THIRD, 2));
        assertThat(needsAfter(0).lacksMajority()).isTrue();

        connect(SECOND);
        hear(SECOND, 2);
        assertThat(needsAfter(0).isWaiting()).isFalse();
        others.onPassed(MEMBERS, nanos);
        assertThat(others.mayExist()).as("while connections are being made").isTrue();

        needsAfter(2_000);
        others.onPassed(MEMBERS, nanos);
        assertThat(others.mayExist()).isFalse();
    }

    @Test
    void leavesOutAConnectedMemberOnlyWhileItIsSilent() {
        connect(SECOND, THIRD);
        hear(SECOND, 2);
        hear(THIRD, 1);

        assertThat(needsAfter(10_000).reachable()).containsExactly(Map.entry(1, List.of(THIRD)));
        assertThat(needsAfter(10_000).isWaiting())
                .as("after a pause of this process")
                .isTrue();
        for (int i = 0; i < 3; i++) {
            assertThat(needsAfter(500).isWaiting()).isTrue();
        }
        assertThat(needsAfter(500).isWaiting()).isFalse();
        assertThat(others.ask(MEMBERS, nanos)).as("whether to ask again").isTrue();

        hear(THIRD, 1);
        assertThat(needsAfter(500).isWaiting()).isTrue();
    }

    @Test
    void doesNotAskAMemberThatLacksAVersionInUse() {
        connect(SECOND, THIRD);
        hear(SECOND, 3);
        hear(THIRD, 1);
        table = VersionTable.NONE.using(2);

        assertThat(needsAfter(0).reachable()).containsOnlyKeys(3);
    }
}
