package io.quorate.transport.grpc;

import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.quorate.api.Channel;
import io.quorate.transport.grpc.v1.Beat;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** A server that admits every caller, and responds as the test directs. */
final class StubPeer implements AutoCloseable {

    private final Supplier<Metadata> greeting;
    private final BiConsumer<RawBatch, ServerCall<RawBatch, Beat>> onBatch;
    private final Server server;

    /**
     * @param greeting must return a new object each time: gRPC modifies the headers that it sends, and the calls of
     *     both channels arrive at once
     */
    StubPeer(Supplier<Metadata> greeting, BiConsumer<RawBatch, ServerCall<RawBatch, Beat>> onBatch) throws IOException {
        this.greeting = greeting;
        this.onBatch = onBatch;
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(Wire.DESCRIPTOR);
        for (Channel channel : Channel.values()) {
            service.addMethod(Wire.receiving(channel), (call, headers) -> accept(call));
        }
        this.server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(service.build())
                .build()
                .start();
    }

    private ServerCall.Listener<RawBatch> accept(ServerCall<RawBatch, Beat> call) {
        call.sendHeaders(greeting.get());
        call.request(Integer.MAX_VALUE);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(RawBatch batch) {
                onBatch.accept(batch, call);
            }
        };
    }

    String address() {
        return "localhost:" + server.getPort();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
