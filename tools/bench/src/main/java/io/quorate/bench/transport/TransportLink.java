package io.quorate.bench.transport;

import com.google.common.io.Closer;
import com.google.common.primitives.Ints;
import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Handshake;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.Settings;
import io.quorate.api.Transport;
import io.quorate.api.TransportContext;
import io.quorate.api.TransportLimits;
import io.quorate.api.TransportProvider;
import io.quorate.bench.load.Poll;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.IntConsumer;

/**
 * An {@link EchoLink} over a transport. The first four bytes of each payload hold a slot number, which identifies the
 * payload's batch among those in flight.
 */
final class TransportLink implements EchoLink {

    private static final ClusterId CLUSTER = new ClusterId("bench");
    private static final NodeId CLIENT = NodeId.of(1);
    private static final NodeId ECHO = NodeId.of(2);

    /** The kind of the envelopes that are measured. */
    private static final int TRAFFIC = 0;

    /** The kind of the envelopes that only test the connection. */
    private static final int PROBE = 1;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private final Transport transport;
    private final int size;
    private volatile boolean probeEchoed;
    private volatile Receiver receiver = (slot, envelopes) -> {};

    /** Starts the client end, for payloads of {@code size} bytes. It is not connected yet. */
    TransportLink(TransportProvider provider, int size, Closer closer) {
        String address = provider.crossesProcesses() ? "localhost:0" : "bench-" + UUID.randomUUID();
        this.size = size;
        this.transport = create(provider, CLIENT, address, List.of(), closer);
        transport.listen(0, EnvelopeListener.prompt(this::receive));
        transport.start();
    }

    /** Starts the echo end, which sends each envelope back on the thread that delivered it. */
    static void startEcho(TransportProvider provider, String address, String clientAddress, Closer closer) {
        Transport echo = create(provider, ECHO, address, List.of(Member.voter(CLIENT, clientAddress)), closer);
        echo.listen(0, EnvelopeListener.prompt((channel, in) -> echo.send(channel, reversed(in))));
        echo.start();
    }

    private static Envelope reversed(Envelope in) {
        return new Envelope(in.cluster(), in.group(), in.generation(), in.to(), in.from(), in.kind(), in.payload());
    }

    private static Transport create(
            TransportProvider provider, NodeId self, String address, List<Member> peers, Closer closer) {
        TransportLimits limits = TransportLimits.DEFAULT;
        Handshake handshake = new Handshake(CLUSTER, self, UUID.randomUUID(), "echo", 1, limits.payloadBytesMax());
        Transport transport =
                provider.create(new TransportContext(handshake, address, peers, limits, Settings.defaults(provider)));
        closer.register(transport::close);
        return transport;
    }

    String address() {
        return transport.address();
    }

    /** Connects to the echo end, and sends probes until one comes back. */
    void connect(String echoAddress) throws InterruptedException {
        transport.updatePeers(List.of(Member.voter(ECHO, echoAddress)));
        Poll.until(
                CONNECT_TIMEOUT,
                () -> {
                    transport.send(Channel.MESSAGES, envelope(PROBE, 0));
                    return probeEchoed;
                },
                () -> "nothing comes back: " + describe());
    }

    private Envelope envelope(int kind, int slot) {
        Bytes payload = Bytes.wrap(ByteBuffer.allocate(size).putInt(slot).array());
        return new Envelope(CLUSTER, 0, 0, CLIENT, ECHO, kind, payload);
    }

    private void receive(Channel channel, Envelope envelope) {
        if (envelope.kind() == PROBE) {
            probeEchoed = true;
            return;
        }
        Bytes payload = envelope.payload();
        if (payload.size() != size) {
            throw new IllegalStateException(size + " bytes were sent, and " + payload.size() + " came back");
        }
        receiver.echoed(Ints.fromBytes(payload.get(0), payload.get(1), payload.get(2), payload.get(3)), 1);
    }

    @Override
    public IntConsumer prepare(Traffic traffic, Receiver newReceiver) {
        Envelope[] bySlot = new Envelope[traffic.slots()];
        Arrays.setAll(bySlot, slot -> envelope(TRAFFIC, slot));
        receiver = newReceiver;
        return slot -> {
            for (int i = 0; i < traffic.batch(); i++) {
                transport.send(Channel.MESSAGES, bySlot[slot]);
            }
        };
    }

    @Override
    public String describe() {
        return String.valueOf(transport.links());
    }
}
