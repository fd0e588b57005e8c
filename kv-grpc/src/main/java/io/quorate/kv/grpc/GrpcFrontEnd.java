package io.quorate.kv.grpc;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.TlsServerCredentials;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndContext.ClientCertificates;
import io.quorate.kv.protocol.KvAdmission;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Serves clients over gRPC. */
final class GrpcFrontEnd implements KvFrontEnd {

    private static final Context.Key<KvCaller> CALLER = Context.key("caller");
    private static final Context.Key<ServedConnection> CONNECTION = Context.key("connection");

    private final EventLoopGroup threads;
    private final Set<ServedCalls> streams = ConcurrentHashMap.newKeySet();
    private final Server server;
    private final String host;
    private final ServedConnections connections;
    private final HealthStatusManager health = new HealthStatusManager();

    /** Whether new streams must end at once; set before the existing ones are ended. */
    private volatile boolean closing;

    GrpcFrontEnd(FrontEndContext context) {
        this(context, ServerLimits.DEFAULT);
    }

    GrpcFrontEnd(FrontEndContext context, ServerLimits limits) {
        this.host = context.host();
        this.connections = new ServedConnections(limits);
        this.threads =
                Loops.threads("kv-grpc", Math.max(2, Runtime.getRuntime().availableProcessors()));
        try {
            NettyServerBuilder builder =
                    NettyServerBuilder.forAddress(
                                    new InetSocketAddress(host, context.port()),
                                    credentials(context))
                            .bossEventLoopGroup(threads)
                            .workerEventLoopGroup(threads)
                            .channelType(Loops.serverChannelType())
                            .addTransportFilter(connections)
                            .addService(
                                    definition(
                                            GrpcMethods.SERVICE,
                                            KvMethod.all(),
                                            context.admission()))
                            .addService(streams(context.admission()))
                            .addService(
                                    ServerInterceptors.intercept(
                                            health.getHealthService(), new CallerOfCall()))
                            .directExecutor()
                            .maxInboundMessageSize(context.messageBytesMax())
                            .maxConcurrentCallsPerConnection(limits.callsMax())
                            .maxConnectionIdle(limits.idleNanos(), TimeUnit.NANOSECONDS)
                            .keepAliveTime(limits.aliveNanos(), TimeUnit.NANOSECONDS)
                            .maxRstFramesPerWindow(
                                    limits.callsEndedMax(), ServerLimits.WINDOW_SECONDS)
                            .permitKeepAliveTime(10, TimeUnit.SECONDS);
            if (context.administers()) {
                builder.addService(
                        definition(
                                GrpcMethods.ADMIN_SERVICE,
                                KvMethod.administration(),
                                context.admission()));
            }
            this.server = builder.build().start();
        } catch (IOException e) {
            Loops.end(threads);
            throw new IllegalStateException(
                    "cannot serve clients at "
                            + context.address()
                            + ": "
                            + (e.getCause() == null ? e : e.getCause()).getMessage(),
                    e);
        }
        tell(ServingStatus.SERVING);
    }

    /** Sets the status of the whole server, and of each service by its name. */
    private void tell(ServingStatus status) {
        health.setStatus("", status);
        server.getServices()
                .forEach(
                        service ->
                                health.setStatus(service.getServiceDescriptor().getName(), status));
    }

    @Override
    public void tellNotServing() {
        tell(ServingStatus.NOT_SERVING);
    }

    private static ServerCredentials credentials(FrontEndContext context) {
        Optional<KvTls> tls = context.tls();
        if (tls.isEmpty()) {
            return InsecureServerCredentials.create();
        }
        TlsServerCredentials.Builder credentials =
                TlsServerCredentials.newBuilder().keyManager(tls.get().keyManagers());
        return tls.get().trust().isPresent()
                ? credentials
                        .trustManager(tls.get().trustManagers())
                        .clientAuth(
                                context.certificates() == ClientCertificates.REQUIRED
                                        ? TlsServerCredentials.ClientAuth.REQUIRE
                                        : TlsServerCredentials.ClientAuth.OPTIONAL)
                        .build()
                : credentials.build();
    }

    /**
     * Passes the caller and the connection to a method, and refuses calls of connections beyond the
     * limit.
     */
    private static final class CallerOfCall implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            ServedConnection connection = call.getAttributes().get(ServedConnection.KEY);
            if (!connection.admit()) {
                return refuse(call, Overload.CONNECTIONS);
            }
            SocketAddress from = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
            KvCaller caller =
                    new KvCaller(
                            from instanceof InetSocketAddress known
                                    ? Optional.ofNullable(known.getAddress())
                                    : Optional.empty(),
                            connection.names(),
                            CallHeaders.token(headers),
                            CallHeaders.isForwarded(headers),
                            Optional.ofNullable(Context.current().getDeadline())
                                    .map(deadline -> deadline.timeRemaining(TimeUnit.NANOSECONDS))
                                    .map(Duration::ofNanos));
            return Contexts.interceptCall(
                    Context.current().withValues(CALLER, caller, CONNECTION, connection),
                    call,
                    headers,
                    next);
        }
    }

    /** The service of streams with many calls. */
    private ServerServiceDefinition streams(KvAdmission admission) {
        return ServerInterceptors.intercept(
                ServerServiceDefinition.builder(Batches.SERVICE)
                        .addMethod(Batches.STREAM, (stream, headers) -> serve(stream, admission))
                        .build(),
                new CallerOfCall());
    }

    private ServerCall.Listener<byte[]> serve(
            ServerCall<byte[], byte[]> stream, KvAdmission admission) {
        ServedConnection connection = CONNECTION.get();
        if (!connection.admitStream()) {
            connection.streamEnded();
            return refuse(stream, Overload.STREAMS);
        }
        ServedCalls served =
                new ServedCalls(
                        stream,
                        ownLoop(),
                        admission,
                        CALLER.get(),
                        connection.new Answer(),
                        connection.calls(),
                        ended -> {
                            streams.remove(ended);
                            connection.streamEnded();
                        });
        streams.add(served);
        served.begin();
        if (closing) {
            served.end();
        }
        return served;
    }

    /** The thread of the connection whose call begins. */
    private EventExecutor ownLoop() {
        for (EventExecutor loop : threads) {
            if (loop.inEventLoop()) {
                return loop;
            }
        }
        throw new IllegalStateException("a call begins outside the front end's threads");
    }

    private static <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, Overload why) {
        StatusRuntimeException refusal = why.failure();
        call.close(refusal.getStatus(), refusal.getTrailers());
        return new ServerCall.Listener<>() {};
    }

    private static ServerServiceDefinition definition(
            String name, List<KvMethod<?, ?>> methods, KvAdmission admission) {
        ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(name);
        methods.forEach(method -> add(definition, method, admission));
        return ServerInterceptors.intercept(definition.build(), new CallerOfCall());
    }

    private static <Q extends Message, A extends Message> void add(
            ServerServiceDefinition.Builder definition,
            KvMethod<Q, A> method,
            KvAdmission admission) {
        definition.addMethod(
                GrpcMethods.of(method),
                method.isStream()
                        ? ServerCalls.asyncServerStreamingCall(
                                (request, reply) ->
                                        open(
                                                admission.servedTo(CALLER.get(), method),
                                                method,
                                                request,
                                                reply))
                        : ServerCalls.asyncUnaryCall(
                                (request, reply) ->
                                        answer(
                                                admission.servedTo(CALLER.get(), method),
                                                method,
                                                request,
                                                reply)));
    }

    private static <Q extends Message, A extends Message> void answer(
            KvService service, KvMethod<Q, A> method, Q request, StreamObserver<A> reply) {
        ServedConnection.Answer answer = CONNECTION.get().new Answer();
        ServerCallStreamObserver<A> call = (ServerCallStreamObserver<A>) reply;
        call.setOnCloseHandler(answer::over);
        call.setOnCancelHandler(answer::over);
        service.call(method, request)
                .whenComplete(
                        (value, failure) -> {
                            if (failure != null) {
                                reply.onError(ErrorDetails.status(KvFailure.of(failure).detail()));
                            } else if (!answer.fits(value.getSerializedSize())) {
                                reply.onError(
                                        ErrorDetails.status(Overload.UNREAD.insteadOf(value)));
                            } else {
                                reply.onNext(value);
                                reply.onCompleted();
                            }
                        });
    }

    private static <Q extends Message, A extends Message> void open(
            KvService service, KvMethod<Q, A> method, Q request, StreamObserver<A> reply) {
        GrpcSink<A> sink =
                new GrpcSink<>((ServerCallStreamObserver<A>) reply, CONNECTION.get().new Answer());
        sink.follow(service.open(method, request, sink));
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
        server.shutdownNow();
        Loops.end(threads);
    }

    @Override
    public void close() {
        if (server.isShutdown()) {
            return;
        }
        health.enterTerminalState();
        server.shutdown();
        closing = true;
        streams.forEach(ServedCalls::end);
        try {
            if (!server.awaitTermination(2, TimeUnit.SECONDS)) {
                server.shutdownNow();
                server.awaitTermination(2, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
        Loops.end(threads);
    }
}
