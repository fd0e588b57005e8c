package io.quorate.kv.grpc;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ClosableSet;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.v1.PacedWatchRequest;
import io.quorate.kv.v1.WatchReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Quorate's own gRPC services: {@code KvService}, {@code KvCalls} and {@code AdminService}. */
final class KvGrpcApi implements GrpcApi {

    private final FrontEndContext context;
    private final ClosableSet<ServedCalls> streams = new ClosableSet<>();

    KvGrpcApi(FrontEndContext context) {
        this.context = context;
    }

    @Override
    public List<ServerServiceDefinition> services(EventLoopGroup eventLoops) {
        List<ServerServiceDefinition> services = new ArrayList<>();
        services.add(definition(GrpcMethods.SERVICE, KvMethod.all()));
        services.add(ServerServiceDefinition.builder(BatchMethod.SERVICE)
                .addMethod(BatchMethod.STREAM, withinShare((stream, headers) -> serve(stream, eventLoops)))
                .addMethod(BatchMethod.WATCH, withinShare(ServerCalls.asyncBidiStreamingCall(this::watch)))
                .build());
        if (context.administers()) {
            services.add(definition(GrpcMethods.ADMIN_SERVICE, KvMethod.administration()));
        }
        return services.stream().map(NamespaceMethods::addTo).toList();
    }

    private ServerServiceDefinition definition(String name, List<KvMethod<?, ?>> methods) {
        ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(name);
        methods.forEach(method -> add(definition, method));
        return definition.build();
    }

    private <Q extends Message, A extends Message> void add(
            ServerServiceDefinition.Builder definition, KvMethod<Q, A> method) {
        ServerCallHandler<Q, A> handler = method.isStream() ? streaming(method) : unary(method);
        boolean isAboutData = method.needs() == Role.READ || method.needs() == Role.WRITE;
        definition.addMethod(GrpcMethods.of(method), isAboutData ? withinShare(handler) : handler);
    }

    /** Counts the connection for the caller's namespace. If that has its share, the connection ends after the error. */
    private <Q, A> ServerCallHandler<Q, A> withinShare(ServerCallHandler<Q, A> handler) {
        return (call, headers) -> {
            ServedConnection connection = CallContext.connection();
            KvCaller caller = CallContext.caller();
            if (caller.history().isPresent()
                    || context.admission()
                            .budgetOf(caller)
                            .map(connection::admitTo)
                            .orElse(true)) {
                return handler.startCall(call, headers);
            }
            return new SimpleForwardingServerCallListener<>(
                    CallContext.refuse(call, refusal(Overload.CONNECTIONS.detail()))) {
                @Override
                public void onComplete() {
                    connection.disconnect();
                }
            };
        };
    }

    @Override
    public Optional<BufferLimit> memoryOf(ServedConnection connection, Metadata headers) {
        return context.admission()
                .budgetOf(CallContext.callerOf(connection, headers))
                .map(ClientBudget::buffers);
    }

    private <Q extends Message, A extends Message> ServerCallHandler<Q, A> unary(KvMethod<Q, A> method) {
        return ServerCalls.asyncUnaryCall((request, observer) ->
                CallContext.reply(observer, service(method).call(method, request)));
    }

    private <Q extends Message, A extends Message> ServerCallHandler<Q, A> streaming(KvMethod<Q, A> method) {
        return ServerCalls.asyncServerStreamingCall((request, observer) ->
                CallContext.stream(observer, sink -> service(method).open(method, request, sink)));
    }

    private StreamObserver<PacedWatchRequest> watch(StreamObserver<WatchReply> observer) {
        return new ServedWatch(
                CallContext.newSink(observer),
                (request, sink) -> service(KvMethod.WATCH).open(KvMethod.WATCH, request, sink));
    }

    private KvService service(KvMethod<?, ?> method) {
        return context.admission().servedTo(CallContext.caller(), method, Context.current()::isCancelled);
    }

    private ServerCall.Listener<byte[]> serve(ServerCall<byte[], byte[]> stream, EventLoopGroup eventLoops) {
        ServedConnection connection = CallContext.connection();
        if (!connection.admitStream()) {
            connection.streamEnded();
            return CallContext.refuse(stream, refusal(Overload.STREAMS.detail()));
        }
        ServedCalls served = new ServedCalls(
                stream, currentLoop(eventLoops), context.admission(), CallContext.caller(), connection, ended -> {
                    streams.remove(ended);
                    connection.streamEnded();
                });
        boolean isAdmitted = streams.add(served);
        served.begin();
        if (!isAdmitted) {
            served.end();
        }
        return served;
    }

    private static EventExecutor currentLoop(EventLoopGroup eventLoops) {
        for (EventExecutor loop : eventLoops) {
            if (loop.inEventLoop()) {
                return loop;
            }
        }
        throw new IllegalStateException("a call started outside the front end's event loops");
    }

    @Override
    public void endStreams() {
        streams.close().forEach(ServedCalls::end);
    }
}
