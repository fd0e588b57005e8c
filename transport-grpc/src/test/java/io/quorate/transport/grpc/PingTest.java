package io.quorate.transport.grpc;

import static io.quorate.testkit.transport.TransportRig.ONE;
import static io.quorate.testkit.transport.TransportRig.QUICK;
import static io.quorate.testkit.transport.TransportRig.TWO;
import static io.quorate.testkit.transport.TransportRig.await;
import static io.quorate.testkit.transport.TransportRig.handshake;
import static io.quorate.testkit.transport.TransportRig.link;
import static io.quorate.testkit.transport.TransportRig.point;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.quorate.api.Channel;
import io.quorate.api.Transport;
import io.quorate.testkit.transport.TransportRig;
import io.quorate.transport.grpc.v1.Batch;
import io.quorate.transport.grpc.v1.Beat;
import io.quorate.transport.net.Greeting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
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
        Server server = serverThatAnswersPings();
        try (TransportRig rig = new TransportRig(new GrpcTransportProvider())) {
            long start = System.nanoTime();
            Transport one = rig.start(ONE, new TransportRig.Arrivals(), QUICK);
            point(one, TWO, "localhost:" + server.getPort());
            await("ten pings", () -> pings.get() >= 10);

            long afterConnects = pings.get() - link(one, TWO).connects();
            long keepAlives =
                    TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) / KEEPALIVE_MILLIS + 1;
            assertThat(4 * afterConnects).isLessThanOrEqualTo(keepAlives);
        } finally {
            server.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        }
    }

    private Server serverThatAnswersPings() throws IOException {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(Wire.DESCRIPTOR);
        for (Channel channel : Channel.values()) {
            service.addMethod(Wire.receiving(channel), (call, headers) -> accept(call));
        }
        return NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(service.build())
                .build()
                .start();
    }

    private ServerCall.Listener<RawBatch> accept(ServerCall<RawBatch, Beat> call) {
        call.sendHeaders(
                Hellos.toMetadata(
                        new Greeting(handshake(TWO), Optional.empty(), KEEPALIVE_MILLIS)));
        call.request(Integer.MAX_VALUE);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(RawBatch batch) {
                pings.incrementAndGet();
                call.sendMessage(Beat.newBuilder().setAsked(asked(batch)).build());
            }
        };
    }

    private static long asked(RawBatch batch) {
        try {
            return Batch.parseFrom(batch.bytes()).getAsked();
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
