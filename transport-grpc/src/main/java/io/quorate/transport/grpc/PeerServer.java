package io.quorate.transport.grpc;

import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallExecutorSupplier;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.RecvByteBufAllocator;
import io.quorate.api.ConsensusError;
import io.quorate.api.HostPort;
import io.quorate.transport.net.Inbound;
import io.quorate.transport.net.ListenAddress;
import io.quorate.transport.net.NetSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The server that peers call: the peer service, health and reflection, with explicit limits on all resources.
 *
 * <p>Before a handshake succeeds a caller can make this node hold 1 MiB, one block of headers, and the calls that
 * {@link AnonymousCallLimit} allows. {@link UnknownCallers} limits the number of such callers, and what they send.
 */
final class PeerServer {

    /** The most concurrent calls on a connection. A peer uses one; the rest are for health and reflection. */
    private static final int CALLS_MAX = 16;

    private static final int READ_BYTES_MIN = 64;
    private static final int READ_BYTES_FIRST = 2 << 10;
    private static final int READ_BYTES_MAX = 32 << 10;

    /** The most streams that a connection may reset within {@link #RESETS_SECONDS}. */
    static final int RESETS_MAX = 200;

    private static final int RESETS_SECONDS = 30;

    // The replacement for this deprecated API is missing in Netty 4.1, which an application may
    // use.
    @SuppressWarnings("deprecation")
    private static final ChannelOption<RecvByteBufAllocator> READ_BUFFERS = ChannelOption.RCVBUF_ALLOCATOR;

    private final GrpcContext context;
    private final HostPort address;
    private final ServerSockets sockets = new ServerSockets();
    private final Server server;

    /**
     * Starts to listen.
     *
     * @param address this node's address
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if it cannot listen
     */
    PeerServer(GrpcContext context, HostPort address, Inbound inbound, int flowWindowBytes) {
        this.context = context;
        this.address = address;
        try {
            this.server = build(ListenAddress.of(address, context.settings()), inbound, flowWindowBytes)
                    .start();
        } catch (IOException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw ListenAddress.refused(address, String.valueOf(cause.getMessage()));
        }
    }

    private Server build(InetSocketAddress bind, Inbound inbound, int flowWindowBytes) {
        UnknownCallers unknown = new UnknownCallers();
        IncomingCalls calls = new IncomingCalls(context, inbound, unknown);
        NetSettings settings = context.settings();
        HealthStatusManager health = new HealthStatusManager();
        health.setStatus(Wire.DESCRIPTOR.getName(), ServingStatus.SERVING);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(bind)
                .bossEventLoopGroup(context.threads().server())
                .workerEventLoopGroup(context.threads().server())
                .channelFactory(() -> sockets.newListener(unknown))
                .withOption(ChannelOption.SO_REUSEADDR, true)
                .withChildOption(READ_BUFFERS, reads())
                .directExecutor()
                .callExecutor(new Executors(context.threads().workers()))
                .maxInboundMessageSize(Wire.batchBytesMax(context.node().carriedBytesMax()))
                .maxInboundMetadataSize(Wire.METADATA_BYTES_MAX)
                .maxConcurrentCallsPerConnection(CALLS_MAX)
                .maxRstFramesPerWindow(RESETS_MAX, RESETS_SECONDS)
                // A fixed window that is rarely the limit leaves it to TCP to follow the
                // link. gRPC's own tuning takes many seconds to fill a long one.
                .flowControlWindow(flowWindowBytes)
                .handshakeTimeout(settings.connectTimeoutNanos(), TimeUnit.NANOSECONDS)
                .maxConnectionIdle(settings.keepaliveTimeoutNanos(), TimeUnit.NANOSECONDS)
                // These HTTP/2 pings only detect dead callers, to free their connections,
                // so a long interval is enough.
                .keepAliveTime(settings.keepaliveTimeoutNanos(), TimeUnit.NANOSECONDS)
                .keepAliveTimeout(settings.keepaliveTimeoutNanos(), TimeUnit.NANOSECONDS)
                // Callers send HTTP/2 pings at least 10 s apart; see OutboundConnection.
                .permitKeepAliveTime(5, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addStreamTracerFactory(new AnonymousCallLimit(Wire.DESCRIPTOR.getName()))
                .decompressorRegistry(Zstd.decompressors())
                .addService(calls.service())
                .addService(health.getHealthService())
                .addService(ProtoReflectionServiceV1.newInstance());
        Tls tls = context.tls();
        return (tls == null ? builder : builder.sslContext(tls.server())).build();
    }

    /**
     * Reads about one batch at a time. The replies to that batch are sent before the next read, so both ends of a busy
     * connection work in parallel rather than in turns.
     */
    private static RecvByteBufAllocator reads() {
        return new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_FIRST, READ_BYTES_MAX).maxMessagesPerRead(1);
    }

    /**
     * Runs calls from peers on the event loop, and all other calls on {@code workers}, where they cannot block the
     * event loop.
     */
    private record Executors(Executor workers) implements ServerCallExecutorSupplier {
        @Override
        public <ReqT, RespT> Executor getExecutor(ServerCall<ReqT, RespT> call, Metadata headers) {
            return Wire.DESCRIPTOR.getName().equals(call.getMethodDescriptor().getServiceName())
                    ? Runnable::run
                    : workers;
        }
    }

    /** This node's address, with the actual port. */
    HostPort address() {
        return new HostPort(address.host(), server.getPort());
    }

    /** Cancels all calls and releases the port, and waits for that until the deadline. */
    void close(long deadlineNanos) {
        // gRPC would close TLS before it has written the resets of open calls, and log that
        // failure.
        context.threads().server().execute(sockets::closeAll);
        server.shutdownNow();
        try {
            server.awaitTermination(Math.max(0, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
