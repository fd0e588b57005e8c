package io.quorate.kv.grpc;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.v1.ErrorDetail;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Intercepts every call of a {@link GrpcFrontEnd}: it enforces the limits of connections and memory, and makes the
 * caller and the connection available to the method. The static methods work only while that method runs. The static
 * methods that send replies also enforce the limit on unread replies.
 */
public final class CallContext implements ServerInterceptor {

    private static final Context.Key<KvCaller> CALLER = Context.key("caller");
    private static final Context.Key<ServedConnection> CONNECTION = Context.key("connection");

    private final GrpcApi api;
    private volatile boolean closing;

    CallContext(GrpcApi api) {
        this.api = api;
    }

    /**
     * Refuses all calls from now on; gRPC itself would accept calls until the client has seen the server's GOAWAY. The
     * streams that {@link GrpcApi#endStreams} ends gracefully are not refused.
     */
    void refuseNewCalls() {
        closing = true;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (closing && !isEndedByApi(call.getMethodDescriptor())) {
            KvFailure stopping = KvFailure.answer(KvErrorCode.UNAVAILABLE, "the node is shutting down", false);
            return refuse(call, stopping.detail());
        }
        Optional<String> problem = problem(call.getMethodDescriptor(), headers);
        if (problem.isPresent()) {
            KvFailure wrong = KvFailure.answer(KvErrorCode.INVALID_OPERATION, problem.get(), false);
            return refuse(call, wrong.detail());
        }
        ServedConnection connection = call.getAttributes().get(ServedConnection.KEY);
        MethodDescriptor<Q, A> method = call.getMethodDescriptor();
        boolean privileged = CallHeaders.isForwarded(headers) || GrpcMethods.isPrivileged(method);
        if (connection == null || !(connection.admit(privileged) || isProbe(method))) {
            return refuse(call, Overload.CONNECTIONS.detail());
        }
        CallMemory memory = CallMemory.current();
        if (!memory.begin(call, connection, api)) {
            return refuse(call, Overload.MEMORY.detail());
        }
        KvCaller caller = callerOf(connection, headers);
        return memory.guard(Contexts.interceptCall(
                Context.current().withValues(CALLER, caller, CONNECTION, connection), call, headers, next));
    }

    private static boolean isEndedByApi(MethodDescriptor<?, ?> method) {
        return method.getType() == MethodType.BIDI_STREAMING
                && !NamespaceMethods.plainName(method).equals(BatchMethod.WATCH.getFullMethodName());
    }

    static KvCaller callerOf(ServedConnection connection, Metadata headers) {
        return new KvCaller(
                connection.peer().address(),
                connection.peer().certificate(),
                CallHeaders.token(headers),
                CallHeaders.isForwarded(headers),
                Optional.ofNullable(Context.current().getDeadline())
                        .map(deadline -> deadline.timeRemaining(TimeUnit.NANOSECONDS))
                        .map(Duration::ofNanos),
                CallHeaders.history(headers),
                CallHeaders.namespace(headers),
                CallHeaders.cluster(headers));
    }

    private static Optional<String> problem(MethodDescriptor<?, ?> method, Metadata headers) {
        if (CallHeaders.namesGroup(headers)) {
            return Optional.of("this is a key-value server, which has no groups: leave out --group");
        }
        return NamespaceMethods.needsNamespace(method)
                        && CallHeaders.namespace(headers).isEmpty()
                ? Optional.of("the header quorate-namespace is missing; a proxy may have removed it")
                : Optional.empty();
    }

    /**
     * Whether a method is a status or health check. These are served even on connections beyond the connection limit,
     * so that operators can see the problem.
     */
    private static boolean isProbe(MethodDescriptor<?, ?> method) {
        String name = NamespaceMethods.plainName(method);
        return name.equals(GrpcMethods.of(KvMethod.STATUS).getFullMethodName())
                || name.equals(HealthGrpc.getCheckMethod().getFullMethodName());
    }

    public static KvCaller caller() {
        return CALLER.get();
    }

    public static ServedConnection connection() {
        return CONNECTION.get();
    }

    private <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, ErrorDetail reason) {
        ServedConnection connection = call.getAttributes().get(ServedConnection.KEY);
        KvCaller peer = connection == null ? KvCaller.ofPeer(null, null) : connection.peer();
        api.onRefused(call.getMethodDescriptor().getFullMethodName(), peer, reason);
        return refuse(call, api.refusal(reason));
    }

    /** Closes a call with an error, and returns a listener that ignores its messages. */
    static <Q> ServerCall.Listener<Q> refuse(ServerCall<Q, ?> call, StatusRuntimeException refusal) {
        call.close(refusal.getStatus(), Objects.requireNonNullElseGet(refusal.getTrailers(), Metadata::new));
        return new ServerCall.Listener<>() {};
    }

    /** Answers a unary call when {@code result} completes. */
    static <A extends Message> void reply(StreamObserver<A> observer, CompletionStage<A> result) {
        ServedConnection.UnreadBytes unread = newUnreadBytes();
        ServerCallStreamObserver<A> call = (ServerCallStreamObserver<A>) observer;
        call.setOnCloseHandler(unread::close);
        call.setOnCancelHandler(unread::close);
        result.whenComplete((reply, failure) -> {
            if (failure != null) {
                call.onError(GrpcErrors.status(KvFailure.of(failure).detail()));
                return;
            }
            Optional<Overload> overload = unread.reserve(reply.getSerializedSize());
            if (overload.isPresent()) {
                call.onError(GrpcErrors.status(overload.get().insteadOf(reply)));
            } else {
                call.onNext(reply);
                call.onCompleted();
            }
        });
    }

    /** Answers a server-streaming call with the stream that {@code open} starts. */
    static <A extends Message> void stream(StreamObserver<A> observer, Function<KvSink<A>, KvStream> open) {
        GrpcSink<A> sink = newSink(observer);
        sink.attach(open.apply(sink));
    }

    static <A extends Message> GrpcSink<A> newSink(StreamObserver<A> observer) {
        return new GrpcSink<>((ServerCallStreamObserver<A>) observer, newUnreadBytes());
    }

    private static ServedConnection.UnreadBytes newUnreadBytes() {
        return connection().new UnreadBytes(CallMemory.current().limit());
    }
}
