package io.quorate.testkit.transport;

import static io.quorate.testkit.transport.TransportRig.CLUSTER;
import static io.quorate.testkit.transport.TransportRig.LIMITS;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.handshake;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportProvider;
import io.quorate.testkit.transport.TransportRig.Arrivals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;

/** Creates the transports of a test, introduces them to each other, and closes them after it. */
abstract class TransportFixture {

    private final List<Transport> open = new ArrayList<>();

    /** The transport under test. */
    protected abstract TransportProvider provider();

    /**
     * Whether to run the optional checks too: that errors and link problems name the values involved. The default is
     * false, since a correct implementation need not pass them.
     */
    protected boolean runsOptionalChecks() {
        return false;
    }

    /** The transport's settings at the node with this handshake. */
    protected Map<String, String> settings(Handshake handshake) {
        return Map.of();
    }

    /** The address at which a node listens, with port 0 or a unique name. Called once for each node of a test. */
    protected abstract String listenAddress(int node);

    @AfterEach
    void closeAll() {
        open.forEach(Transport::close);
    }

    final Transport create(Handshake handshake) {
        return create(handshake, listenAddress(handshake.node().value()));
    }

    final Transport create(Handshake handshake, String address) {
        Transport transport = provider()
                .create(new TransportContext(
                        handshake, address, List.of(), LIMITS, Settings.of(provider(), settings(handshake))));
        open.add(transport);
        return transport;
    }

    final Transport started(NodeId node, Arrivals arrivals) {
        Transport transport = create(handshake(node));
        transport.listen(0, arrivals);
        transport.start();
        return transport;
    }

    /** Makes transports the peers of each other, as nodes 1, 2, ... */
    static void introduce(Transport... transports) {
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < transports.length; i++) {
            members.add(Member.voter(NodeId.of(i + 1), transports[i].address()));
        }
        for (Transport transport : transports) {
            transport.updatePeers(members);
        }
    }

    /** An envelope with a value in each field. */
    static Envelope envelope(NodeId from, NodeId to, Bytes payload) {
        return new Envelope(CLUSTER, 0, 3, from, to, 7, payload);
    }

    static Envelope envelope(NodeId from, NodeId to, String payload) {
        return envelope(from, to, Bytes.utf8(payload));
    }

    /** Repeats an envelope until it arrives: connecting takes time, and envelopes may get lost. */
    static void sendUntilItArrives(Transport from, Channel channel, Envelope envelope, Arrivals at) {
        await("an envelope to arrive", () -> {
            from.send(channel, envelope);
            return at.all.stream().anyMatch(e -> e.payload().equals(envelope.payload()));
        });
    }

    static void awaitQuietly(CountDownLatch latch) {
        try {
            if (!latch.await(30, TimeUnit.SECONDS)) {
                throw new AssertionError("timed out after 30 s waiting for the test to release the listener");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A payload that fills a connection's buffers even if the transport compresses it. */
    static Bytes noise(int size) {
        byte[] bytes = new byte[size];
        new Random(1).nextBytes(bytes);
        return Bytes.wrap(bytes);
    }
}
