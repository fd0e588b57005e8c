package io.quorate.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.quorate.api.Bytes;
import io.quorate.api.Envelope;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.Programs;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.support.ReservedGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerExchangeTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final List<NodeId> BOTH = List.of(ONE, TWO);
    private static final ProgramId FEATURE = new ProgramId("p", 1);

    private TestPeers peers;
    private PeerDirectory directory;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        peers = new TestPeers(folder);
        directory = peers.start(1, 0, FEATURE).directory();
    }

    @Test
    void onlyADescriptionWithoutTheBoundedCallShowsAnOldRelease() {
        Features of060 = Features.of(Programs.of(), false);

        assertThat(PeerExchange.isOfOldRelease(description(of060))).isFalse();
        assertThat(PeerExchange.isOfOldRelease(description(new Features(Map.of(FEATURE, "")))))
                .isTrue();
    }

    private Envelope description(Features features) {
        NodeInfo info = NodeInfo.newBuilder().setFeatures(features.toMessage()).build();
        return new Envelope(
                peers.config(1).cluster(),
                ReservedGroups.NODE_INFO,
                0,
                TWO,
                ONE,
                PeerSender.RESPONSE,
                Bytes.wrap(info.toByteArray()));
    }

    @Test
    void announcedChangeReachesThePeersLongBeforeTheirNextPoll() {
        PeerDirectory second = peers.start(2, 0).directory();
        peers.advance(100);
        second.setOwnClientAddress("db2:7");
        second.announceChange();
        peers.advance(50);

        assertThat(directory.clientAddress(TWO)).isEqualTo("db2:7");
    }

    @Test
    void membersReportTheAddressesThatTheConfigLacks() {
        PeerDirectory second = peers.start(2, 0).directory();
        List<Member> members = peers.config(1).members();
        assertThat(members).extracting(directory::clientAddress).containsExactly("", "", "db3:9");
        directory.setOwnClientAddress("db1:5");
        second.setOwnClientAddress("10.0.0.2:7");
        peers.advance(100);
        assertThat(List.of(directory, second))
                .allSatisfy(each -> assertThat(members)
                        .extracting(each::clientAddress)
                        .containsExactly("db1:5", "10.0.0.2:7", "db3:9"));

        second.setOwnClientAddress("x");
        peers.advance(2_000);
        assertThat(directory.clientAddress(members.get(1))).isEqualTo("10.0.0.2:7");
    }

    @Test
    void aMemberThatReportsNoPayloadSizeReceivesTheUsualOne() {
        Membership members = Membership.initial(peers.config(1).members());
        NodeInfo.Builder info =
                NodeInfo.newBuilder().setFeatures(TestPeers.features().toMessage());
        directory.record(TWO, 1, info.build());
        assertThat(directory.unableToReceive(8 << 20, members)).isEmpty();
        assertThat(directory.unableToReceive(9 << 20, members)).contains(TWO);

        directory.record(TWO, 2, info.setCarriedBytesMax(64 << 20).build());
        assertThat(directory.unableToReceive(9 << 20, members)).isEmpty();
    }

    @Test
    void featureIsSupportedOnlyWhileEveryMemberRunsWithIt() {
        assertThat(directory.allSupport(FEATURE, BOTH)).isFalse();
        peers.start(2, 0, FEATURE);
        peers.advance(300);
        assertThat(directory.allSupport(FEATURE, BOTH)).isTrue();

        peers.stop(2);
        assertThat(directory.allSupport(FEATURE, BOTH)).as("down").isFalse();
        peers.start(2, 0);
        assertThat(directory.allSupport(FEATURE, BOTH))
                .as("back, and not polled yet")
                .isFalse();
        peers.advance(2_000);
        assertThat(directory.allSupport(FEATURE, BOTH))
                .as("back with another build")
                .isFalse();
    }

    @Test
    void theBootOfAPeerCountsOnlyForItsConnectionAndIsAskedForAtOnce() {
        TestPeers.Peer own = peers.start(1, 0);
        PeerDirectory first = peers.start(2, 0).directory();
        peers.start(3, 0);
        peers.advance(3_000);
        assertThat(own.directory().bootOver(own.wire().links().get(0))).contains(first.ownBoot());

        peers.lost = envelope -> envelope.from().equals(TWO) && envelope.kind() == PeerSender.REQUEST;
        PeerDirectory second = peers.start(2, 5_000).directory();
        assertThat(own.directory().bootOver(own.wire().links().get(0))).isEmpty();
        assertThat(own.directory().isReportPending(TWO)).isTrue();
        peers.advance(30);

        assertThat(own.directory().isReportPending(TWO)).isFalse();

        assertThat(own.directory().bootOver(own.wire().links().get(0))).contains(second.ownBoot());
        assertThat(second.ownBoot()).isNotEqualTo(first.ownBoot());
    }

    @Test
    void responseOfAnEarlierBootIsIgnored() {
        peers.start(2, 0, FEATURE);
        peers.lost = envelope -> envelope.kind() == PeerSender.RESPONSE;
        peers.advance(300);
        List<Envelope> delayed = peers.sent.stream()
                .filter(envelope -> envelope.group() == ReservedGroups.NODE_INFO)
                .toList();
        peers.startSilent(2, 0);
        peers.advance(1_000);
        delayed.forEach(peers::deliver);
        peers.advance(10);

        assertThat(directory.features(TWO)).isEmpty();
    }

    @Test
    void replayedResponseDoesNotSetAClockBack() {
        List<Long> readings = new ArrayList<>();
        directory.onClock((peer, millis) -> readings.add(millis));
        peers.start(2, 0);
        peers.advance(3_500);
        List.copyOf(peers.sent).forEach(peers::deliver);
        peers.advance(100);

        assertThat(readings).hasSizeGreaterThan(2).isSorted();
    }

    @Test
    void responseThatHasWaitedInAQueueIsNoReadingOfAClock() {
        List<Long> readings = new ArrayList<>();
        peers.start(2, 0, FEATURE);
        peers.lost = envelope -> envelope.kind() == PeerSender.RESPONSE;
        directory.onClock((peer, millis) -> readings.add(millis));
        peers.advance(300);
        List<Envelope> queued = List.copyOf(peers.sent);

        peers.advance(2_500);
        queued.forEach(peers::deliver);
        peers.advance(10);

        assertThat(directory.allSupport(FEATURE, BOTH)).isTrue();
        assertThat(readings).isEmpty();
    }

    @Test
    void nodesExchangeOneKindOfMessageOnceASecond() {
        peers.start(2, 0);
        peers.advance(1_000);
        peers.sent.clear();
        peers.advance(10_000);

        assertThat(peers.sent).hasSize(2 * 2 * 10).allMatch(envelope -> envelope.group() == ReservedGroups.NODE_INFO);
    }

    @Test
    void diskAndDigestsOfASilentPeerBecomeUnknown() {
        directory.record(
                TWO,
                1,
                NodeInfo.newBuilder()
                        .setDiskFull(true)
                        .putDigests(10, ByteString.copyFromUtf8("d"))
                        .build());
        assertThat(directory.isDiskFull(TWO)).contains(true);
        assertThat(directory.digest(TWO, 10)).contains(Bytes.utf8("d"));

        peers.advance(3_000);
        assertThat(directory.isDiskFull(TWO)).isEmpty();
        assertThat(directory.digest(TWO, 10)).isEmpty();
    }

    @Test
    void unreadableMessagesChangeNothing() {
        peers.start(2, 0, FEATURE);
        peers.advance(300);
        for (int kind = 0; kind < 3; kind++) {
            peers.deliver(fromTwo(ReservedGroups.NODE_INFO, kind, "ff"));
        }
        peers.advance(10);
        assertThat(directory.allSupport(FEATURE, BOTH)).isTrue();
    }

    private Envelope fromTwo(int group, int kind, String hex) {
        return new Envelope(
                peers.config(1).cluster(),
                group,
                0,
                TWO,
                ONE,
                kind,
                Bytes.wrap(HexFormat.of().parseHex(hex)));
    }
}
