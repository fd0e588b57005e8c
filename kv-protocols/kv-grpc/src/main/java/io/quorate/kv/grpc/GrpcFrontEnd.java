package io.quorate.kv.grpc;

import io.grpc.BindableService;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.NettySslContextServerCredentials;
import io.grpc.protobuf.services.HealthStatusManager;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.RecvByteBufAllocator;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ClosableSet;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.namespace.PortHost;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC server for one {@link GrpcApi}, with the node's limits, TLS and health checks. Further ports may share its
 * threads and its limit of connections.
 */
public final class GrpcFrontEnd implements PortHost {

    /** How long a client may be silent before the server sends it a keepalive ping. */
    private static final long KEEPALIVE_SECONDS = 60;

    /** How often a client may send a keepalive ping; more frequent pings close its connection. */
    private static final long PING_SECONDS_MIN = 5;

    private static final long HANDSHAKE_SECONDS = 10;

    /**
     * The largest socket read, which is the size of one HTTP/2 frame. An incomplete request retains every read buffer
     * that holds one of its frames. With larger buffers, it could use many times the memory that is counted for it.
     */
    private static final int READ_BYTES_MAX = 16 << 10;

    private static final int READ_BYTES_MIN = 64;
    private static final int READ_BYTES_FIRST = 2 << 10;

    // The option is deprecated, but an application may use Netty 4.1, which lacks its replacement.
    @SuppressWarnings("deprecation")
    private static final ChannelOption<RecvByteBufAllocator> READ_BUFFERS = ChannelOption.RCVBUF_ALLOCATOR;

    /**
     * The time window for counting a connection's cancelled calls; gRPC closes a connection that cancels too many. Each
     * closed watch and each expired deadline is a cancellation, so the limit is generous: a client may cancel its
     * maximum number of open calls every second.
     */
    private static final int CANCEL_WINDOW_SECONDS = 30;

    private final GrpcApi api;
    private final CallContext calls;
    private final EventLoopGroup threads;
    private final Server server;
    private final String host;
    private final ServedConnections connections;
    private final Optional<Http1Service> http1;
    private final HealthStatusManager health = new HealthStatusManager();

    /** The front end that owns the threads; null if this one does. */
    private final @Nullable GrpcFrontEnd owner;

    private final ClosableSet<GrpcFrontEnd> furtherPorts = new ClosableSet<>();

    GrpcFrontEnd(FrontEndContext context, ClientBudget budget) {
        this(context, budget, new KvGrpcApi(context));
    }

    /** Binds the context's address, and starts to serve an API. */
    public static GrpcFrontEnd serve(FrontEndContext context, GrpcApi api) {
        return new GrpcFrontEnd(context, context.budget(), api);
    }

    GrpcFrontEnd(FrontEndContext context, ClientBudget budget, GrpcApi api) {
        this(context, budget, api, null);
    }

    private GrpcFrontEnd(FrontEndContext context, ClientBudget budget, GrpcApi api, @Nullable GrpcFrontEnd owner) {
        FrontEndLimits limits = budget.limits();
        int callsMax = api.callsMax(limits);
        this.api = api;
        this.owner = owner;
        this.calls = new CallContext(api);
        this.host = context.host();
        this.connections = owner == null ? new ServedConnections(budget) : owner.connections;
        this.http1 = api.http1();
        ServerCredentials credentials = http1.map(service -> SharedPort.credentials(context, connections, service))
                .orElseGet(() -> credentials(context));
        this.threads = owner == null ? createThreads() : owner.threads;
        try {
            this.server = NettyServerBuilder.forAddress(new InetSocketAddress(host, context.port()), credentials)
                    .bossEventLoopGroup(threads)
                    .workerEventLoopGroup(threads)
                    .channelFactory(connections::newListener)
                    .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                    .withChildOption(
                            READ_BUFFERS,
                            new AdaptiveRecvByteBufAllocator(READ_BYTES_MIN, READ_BYTES_FIRST, READ_BYTES_MAX))
                    .directExecutor()
                    .addTransportFilter(connections)
                    .addStreamTracerFactory(CallMemory.FACTORY)
                    .intercept(calls)
                    .addServices(api.services(threads))
                    .addService(healthService())
                    .maxInboundMessageSize(context.messageBytesMax())
                    .maxConcurrentCallsPerConnection(callsMax)
                    .maxConnectionIdle(limits.idleTimeout().toNanos(), TimeUnit.NANOSECONDS)
                    .maxRstFramesPerWindow(callsMax * CANCEL_WINDOW_SECONDS, CANCEL_WINDOW_SECONDS)
                    .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                    .permitKeepAliveTime(PING_SECONDS_MIN, TimeUnit.SECONDS)
                    .permitKeepAliveWithoutCalls(true)
                    .build()
                    .start();
        } catch (IOException e) {
            releaseThreads();
            throw context.bindFailure(e.getCause() == null ? e : e.getCause());
        }
        setServing(context.node().map(KvNode::takesWrites).orElse(true));
    }

    private static EventLoopGroup createThreads() {
        return EventLoops.create("kv-grpc", Math.max(2, Runtime.getRuntime().availableProcessors()));
    }

    private void releaseThreads() {
        if (owner == null) {
            EventLoops.stop(threads);
        } else {
            owner.furtherPorts.remove(this);
        }
    }

    private BindableService healthService() {
        return api.healthProbe()
                .<BindableService>map(probe -> new ProbedHealth(probe, threads))
                .orElseGet(health::getHealthService);
    }

    @Override
    public KvFrontEnd openPort(FrontEndContext context) {
        return openPort(context, new KvGrpcApi(context));
    }

    /** As {@link #openPort(FrontEndContext)}, for another API. */
    public KvFrontEnd openPort(FrontEndContext context, GrpcApi portApi) {
        if (!furtherPorts.isClosed()) {
            GrpcFrontEnd port = new GrpcFrontEnd(context, context.budget(), portApi, this);
            if (furtherPorts.add(port)) {
                return port;
            }
            port.kill();
        }
        throw context.bindFailure(new IOException("the node is shutting down"));
    }

    /** Sets the health status of the server, and of each of its services. */
    private void setHealth(ServingStatus status) {
        health.setStatus("", status);
        server.getServices()
                .forEach(service ->
                        health.setStatus(service.getServiceDescriptor().getName(), status));
    }

    @Override
    public void setServing(boolean serving) {
        setHealth(serving ? ServingStatus.SERVING : ServingStatus.NOT_SERVING);
    }

    @Override
    public void tellNotServing() {
        setHealth(ServingStatus.NOT_SERVING);
    }

    private static ServerCredentials credentials(FrontEndContext context) {
        return context.tls()
                .map(tls -> ReloadingSslContext.forServer(tls, context.certificates()))
                .map(NettySslContextServerCredentials::create)
                .orElseGet(InsecureServerCredentials::create);
    }

    @Override
    public OptionalInt openConnections() {
        return OptionalInt.of(connections.count());
    }

    @Override
    public String address() {
        return new HostPort(host, server.getPort()).toString();
    }

    @Override
    public void kill() {
        furtherPorts.close().forEach(GrpcFrontEnd::kill);
        server.shutdownNow();
        http1.ifPresent(Http1Service::kill);
        releaseThreads();
    }

    @Override
    public void close() {
        if (server.isShutdown()) {
            return;
        }
        List<GrpcFrontEnd> ports = new ArrayList<>(furtherPorts.close());
        ports.add(this);
        ports.forEach(GrpcFrontEnd::stopAccepting);
        long deadlineNanos = System.nanoTime() + FrontEndLimits.SHUTDOWN_GRACE.toNanos();
        ports.forEach(port -> port.awaitCalls(deadlineNanos));
    }

    private void stopAccepting() {
        health.enterTerminalState();
        calls.refuseNewCalls();
        server.shutdown();
        api.endStreams();
    }

    private void awaitCalls(long deadlineNanos) {
        http1.ifPresent(Http1Service::drain);
        try {
            if (!server.awaitTermination(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                server.shutdownNow();
                server.awaitTermination(FrontEndLimits.SHUTDOWN_GRACE.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        releaseThreads();
    }
}
