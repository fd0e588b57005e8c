package io.quorate.transport.grpc;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.PATIENT;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.handshake;
import static io.quorate.testkit.transport.TransportRig.link;
import static io.quorate.testkit.transport.TransportRig.point;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.quorate.api.Transport;
import io.quorate.testkit.transport.TransportRig;
import io.quorate.transport.grpc.v1.Batch;
import io.quorate.transport.grpc.v1.Beat;
import io.quorate.transport.net.Greeting;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PingTest {

    private static final int KEEPALIVE_MILLIS = 50;

    private final AtomicInteger pings = new AtomicInteger();

    @Test
    void idleCallerPingsOncePerFourKeepAlives() throws Exception {
        try (StubPeer peer = new StubPeer(PingTest::greeting, this::answer);
                TransportRig rig = new TransportRig(new GrpcTransportProvider())) {
            long start = System.nanoTime();
            Transport one = rig.start(ONE, new TransportRig.Arrivals(), PATIENT);
            point(one, TWO, peer.address());
            await("sixteen pings", () -> pings.get() >= 16);

            long afterConnects = pings.get() - link(one, TWO).connects();
            long keepAlives = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) / KEEPALIVE_MILLIS + 1;
            assertThat(2 * afterConnects).isLessThanOrEqualTo(keepAlives);
        }
    }

    private static Metadata greeting() {
        return GreetingCodec.toMetadata(new Greeting(handshake(TWO), Optional.empty(), KEEPALIVE_MILLIS));
    }

    private void answer(RawBatch ping, ServerCall<RawBatch, Beat> call) {
        pings.incrementAndGet();
        call.sendMessage(Beat.newBuilder().setAsked(asked(ping)).build());
    }

    private static long asked(RawBatch batch) {
        try {
            return Batch.parseFrom(batch.bytes()).getAsked();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
