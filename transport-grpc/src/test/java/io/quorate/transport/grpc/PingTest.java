package io.quorate.transport.grpc;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.PATIENT;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.handshake;
import static io.quorate.testkit.transport.TransportRig.point;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.quorate.api.Transport;
import io.quorate.testkit.transport.TransportRig;
import io.quorate.transport.grpc.v1.Batch;
import io.quorate.transport.grpc.v1.Beat;
import io.quorate.transport.net.Greeting;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PingTest {

    private static final int KEEPALIVE_MILLIS = 50;

    /** Four intervals, less one for a timer that fires late. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(3 * KEEPALIVE_MILLIS);

    /** When the caller has sent each ping, which is also its ID. */
    private final List<Long> pings = new CopyOnWriteArrayList<>();

    @Test
    void idleCallerPingsOncePerFourKeepAlives() throws Exception {
        try (StubPeer peer = new StubPeer(PingTest::greeting, this::answer);
                TransportRig rig = new TransportRig(new GrpcTransportProvider())) {
            Transport one = rig.start(ONE, new TransportRig.Arrivals(), PATIENT);
            point(one, TWO, peer.address());
            // After each slow round trip, the next ping rightly comes early.
            await("five pauses in a row", () -> mostPausesInARow() >= 5);
        }
    }

    private int mostPausesInARow() {
        int most = 0;
        int row = 0;
        for (int i = 1; i < pings.size(); i++) {
            row = pings.get(i) - pings.get(i - 1) >= PAUSE_NANOS ? row + 1 : 0;
            most = Math.max(most, row);
        }
        return most;
    }

    private static Metadata greeting() {
        return GreetingCodec.toMetadata(new Greeting(handshake(TWO), Optional.empty(), KEEPALIVE_MILLIS));
    }

    private void answer(RawBatch ping, ServerCall<RawBatch, Beat> call) {
        pings.add(asked(ping));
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
