package io.quorate.kv.grpc;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Intercepts every call of a {@link GrpcFrontEnd}: it enforces the connection limit, and makes the
 * caller and the connection available to the method. The static methods work only while that method
 * runs. Those that reply enforce the limit on unread replies.
 */
final class CallContext implements ServerInterceptor {

    private static final Context.Key<KvCaller> CALLER = Context.key("caller");
    private static final Context.Key<ServedConnection> CONNECTION = Context.key("connection");

    private volatile boolean closing;

    /**
     * Refuses later calls. gRPC itself accepts them until the client has seen its GOAWAY.
     * Bidirectional streams are exempt: {@link GrpcApi#endStreams} ends them gracefully.
     */
    void refuseNewCalls() {
        closing = true;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (closing && call.getMethodDescriptor().getType() != MethodType.BIDI_STREAMING) {
            return refuse(
                    call,
                    GrpcErrors.status(
                            KvFailure.answer(
                                            KvErrorCode.UNAVAILABLE,
                                            "the node is shutting down",
                                            false)
                                    .detail()));
        }
        ServedConnection connection = call.getAttributes().get(ServedConnection.KEY);
        if (!connection.admit()) {
            return refuse(call, Overload.CONNECTIONS.failure());
        }
        KvCaller caller =
                new KvCaller(
                        connection.peer().address(),
                        connection.peer().certificate(),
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

    static KvCaller caller() {
        return CALLER.get();
    }

    static ServedConnection connection() {
        return CONNECTION.get();
    }

    /** Closes a call with an error, and returns a listener that ignores its messages. */
    static <Q> ServerCall.Listener<Q> refuse(
            ServerCall<Q, ?> call, StatusRuntimeException refusal) {
        call.close(refusal.getStatus(), refusal.getTrailers());
        return new ServerCall.Listener<>() {};
    }

    /** Answers a unary call when {@code result} completes. */
    static <A extends Message> void reply(StreamObserver<A> observer, CompletionStage<A> result) {
        ServedConnection.UnreadBytes unread = connection().new UnreadBytes();
        ServerCallStreamObserver<A> call = (ServerCallStreamObserver<A>) observer;
        call.setOnCloseHandler(unread::close);
        call.setOnCancelHandler(unread::close);
        result.whenComplete(
                (reply, failure) -> {
                    if (failure != null) {
                        call.onError(GrpcErrors.status(KvFailure.of(failure).detail()));
                    } else if (!unread.reserve(reply.getSerializedSize())) {
                        call.onError(GrpcErrors.status(Overload.UNREAD.insteadOf(reply)));
                    } else {
                        call.onNext(reply);
                        call.onCompleted();
                    }
                });
    }

    /** Answers a server-streaming call with the stream that {@code open} starts. */
    static <A extends Message> void stream(
            StreamObserver<A> observer, Function<KvSink<A>, KvStream> open) {
        GrpcSink<A> sink =
                new GrpcSink<>(
                        (ServerCallStreamObserver<A>) observer, connection().new UnreadBytes());
        sink.attach(open.apply(sink));
    }
}
