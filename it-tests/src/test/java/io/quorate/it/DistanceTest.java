package io.quorate.it;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.PATIENT;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.awaitConnected;
import static io.quorate.testkit.transport.TransportRig.link;
import static io.quorate.testkit.transport.TransportRig.point;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Replica;
import io.quorate.api.Transport;
import io.quorate.api.TransportProvider;
import io.quorate.testkit.net.TcpProxy;
import io.quorate.testkit.transport.TransportRig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the transports and {@link Replica#submit} do on long and broken links. */
@Timeout(120)
@Tag("slow")
class DistanceTest {

    @TempDir
    private Path folder;

    private final List<NodeId> down = new CopyOnWriteArrayList<>();

    private final EnvelopeListener listener = new EnvelopeListener() {
        @Override
        public void onEnvelope(Channel channel, Envelope envelope) {}

        @Override
        public void onPeerDown(NodeId peer) {
            down.add(peer);
        }
    };

    private static TransportRig rig(String transport) {
        return new TransportRig(ServiceLoader.load(TransportProvider.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(provider -> provider.name().equals(transport))
                .findFirst()
                .orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void aPeerIsReportedDownOnceForEachOutage(String transport) {
        try (TransportRig rig = rig(transport);
                TcpProxy proxy = TcpProxy.to(
                        rig.start(TWO, new TransportRig.Arrivals(), PATIENT).address())) {
            Transport one = rig.start(ONE, listener, PATIENT);
            point(one, TWO, proxy.address());

            for (int outage = 1; outage <= 2; outage++) {
                awaitConnected(one, TWO);
                long before = proxy.accepted();
                proxy.refuse();
                proxy.reset();
                await("several attempts", () -> proxy.accepted() > before + 8);
                int expected = outage;
                await("the report", () -> down.size() >= expected);
                proxy.heal();
            }

            assertThat(down).containsExactly(TWO, TWO);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void aPeerThatAcceptsANewConnectionIsNotDown(String transport) {
        try (TransportRig rig = rig(transport);
                TcpProxy proxy = TcpProxy.to(
                        rig.start(TWO, new TransportRig.Arrivals(), PATIENT).address())) {
            Transport one = rig.start(ONE, listener, PATIENT);
            point(one, TWO, proxy.address());
            awaitConnected(one, TWO);
            await("both channels", () -> link(one, TWO).roundTripNanos() > 0 && proxy.accepted() == 2);

            proxy.reset();
            await("a new connection", () -> link(one, TWO).connects() > 1);

            assertThat(down).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"grpc", "thrift"})
    void aLinkReportsItsRoundTrip(String transport) {
        Duration delay = Duration.ofMillis(150);
        try (TransportRig rig = rig(transport);
                TcpProxy proxy = TcpProxy.to(
                        rig.start(TWO, new TransportRig.Arrivals(), PATIENT).address())) {
            proxy.delay(TcpProxy.Direction.TO_TARGET, delay);
            Transport one = rig.start(ONE, listener, PATIENT);
            point(one, TWO, proxy.address());

            await("a round trip", () -> link(one, TWO).roundTripNanos() > 0);

            assertThat(link(one, TWO).roundTripNanos()).isGreaterThanOrEqualTo(delay.toNanos());
        }
    }

    /** The in-memory transport measures no round trip, so the outcome is later than expected. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "paxos"})
    void aSubmittedCommandCrossesALongLinkOnce(String engine) throws Exception {
        try (ReplicaGroup group = new ReplicaGroup(
                folder, engine, "inmemory", builder -> builder.transport("inmemory", Map.of("delay", "200ms")))) {
            group.start(1, 2, 3);
            int follower = group.leader() % 3 + 1;
            group.at(follower).submit("first").toCompletableFuture().join();
            long before = sentBytes(group.replica(follower));

            group.at(follower).submit("x".repeat(60_000)).toCompletableFuture().join();

            assertThat(sentBytes(group.replica(follower)) - before).isBetween(60_000L, 72_000L);
        }
    }

    private static long sentBytes(Replica replica) {
        return replica.links().stream().mapToLong(PeerLink::sentBytes).sum();
    }
}
