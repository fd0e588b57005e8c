package io.quorate.kv.grpc;

import io.grpc.Metadata;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.netty.channel.EventLoopGroup;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.v1.ErrorDetail;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The services that a {@link GrpcFrontEnd} serves. Their methods run on event loops and must not block. They get their
 * caller from {@link CallContext}, and reply through it.
 */
public interface GrpcApi {

    /**
     * Creates the services.
     *
     * @param eventLoops the threads that run their methods
     */
    List<ServerServiceDefinition> services(EventLoopGroup eventLoops);

    /** Ends long-lived streams gracefully. Called once the server accepts no new calls. */
    void endStreams();

    /** The error for a call that the server refuses because of a limit, or while it shuts down. */
    default StatusRuntimeException refusal(ErrorDetail reason) {
        return GrpcErrors.status(reason);
    }

    /** Told of a call that gets a {@link #refusal} before its method has started. */
    default void onRefused(String fullMethodName, KvCaller caller, ErrorDetail reason) {}

    /** The memory against which a call with these headers counts; empty for that of the node. */
    default Optional<BufferLimit> memoryOf(ServedConnection connection, Metadata headers) {
        return Optional.empty();
    }

    /** How many calls one connection may have open. Its client queues further ones. */
    default int callsMax(FrontEndLimits limits) {
        return limits.callsMax();
    }

    /** The service for clients that speak HTTP/1.1 at the same port; empty to refuse them. */
    default Optional<Http1Service> http1() {
        return Optional.empty();
    }

    /**
     * Says whether the API is serving; empty if {@link GrpcFrontEnd#setServing} does that. A stage that fails means no.
     */
    default Optional<Supplier<CompletionStage<Boolean>>> healthProbe() {
        return Optional.empty();
    }
}
