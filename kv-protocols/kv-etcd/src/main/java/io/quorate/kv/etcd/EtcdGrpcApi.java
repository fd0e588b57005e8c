package io.quorate.kv.etcd;

import io.grpc.Metadata;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.grpc.GrpcApi;
import io.quorate.kv.grpc.Http1Service;
import io.quorate.kv.grpc.ServedConnection;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.v1.ErrorDetail;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Offers the methods of the API over gRPC, at one port. */
record EtcdGrpcApi(Namespaces namespaces, PortRouting routing, Http1Service gateway) implements GrpcApi {

    /**
     * The limit of concurrent calls on one connection. It is high because some clients open a stream for each watch,
     * and would wait forever at the usual limit. Each call still counts against the node's memory budget for clients.
     */
    private static final int CALLS_MAX = 1 << 16;

    @Override
    public List<ServerServiceDefinition> services(EventLoopGroup eventLoops) {
        namespaces.relay().runOn(() -> currentOrAny(eventLoops));
        Map<String, ServerServiceDefinition.Builder> byName = new LinkedHashMap<>();
        for (EtcdMethod method : namespaces.ofDefault().methods()) {
            byName.computeIfAbsent(method.service(), ServerServiceDefinition::builder)
                    .addMethod(
                            method.grpc(),
                            (call, headers) -> GrpcCall.start(routing, method, call, headers, eventLoops));
        }
        return byName.values().stream()
                .map(ServerServiceDefinition.Builder::build)
                .toList();
    }

    private static Executor currentOrAny(EventLoopGroup eventLoops) {
        for (EventExecutor loop : eventLoops) {
            if (loop.inEventLoop()) {
                return loop;
            }
        }
        return eventLoops.next();
    }

    @Override
    public void endStreams() {
        routing.endLongCalls();
    }

    @Override
    public Optional<BufferLimit> memoryOf(ServedConnection connection, Metadata headers) {
        return Optional.of(
                routing.budgetOf(GrpcCall.callerOf(connection, headers)).buffers());
    }

    @Override
    public Optional<Supplier<CompletionStage<Boolean>>> healthProbe() {
        return routing.healthProbe();
    }

    @Override
    public StatusRuntimeException refusal(ErrorDetail reason) {
        return GrpcCall.status(error(reason)).asRuntimeException();
    }

    private static EtcdException error(ErrorDetail reason) {
        return reason.getCode().equals(KvErrorCode.OVERLOADED)
                ? EtcdException.tooManyRequests()
                : EtcdException.stopped();
    }

    @Override
    public void onRefused(String fullMethodName, KvCaller caller, ErrorDetail reason) {
        namespaces
                .ofDefault()
                .method(fullMethodName)
                .ifPresent(method -> routing.onRefused(method, caller, error(reason)));
    }

    @Override
    public int callsMax(FrontEndLimits limits) {
        return CALLS_MAX;
    }

    @Override
    public Optional<Http1Service> http1() {
        return Optional.of(gateway);
    }
}
