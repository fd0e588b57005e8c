package io.quorate.admin.port;

import io.grpc.Context;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.admin.access.Caller;
import io.quorate.admin.service.ApplicationService;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.admin.wire.Headers;
import io.quorate.admin.wire.Recipient;
import io.quorate.kv.v1.ErrorDetail;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * One call at a port, before its request is read.
 *
 * @param headers the call's metadata
 */
record PortCall(Caller caller, Metadata headers) {

    private static final Metadata.Key<byte[]> ERROR = Metadata.Key.of(Headers.ERROR, Metadata.BINARY_BYTE_MARSHALLER);

    /** The time for a call without a deadline. */
    private static final Duration TIME_MAX = Duration.ofMinutes(10);

    static PortCall of(ServerCall<?, ?> call, Metadata headers) {
        Caller peer = Caller.ofPeer(
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
        return new PortCall(peer.withToken(Headers.token(headers.get(key(Headers.AUTHORIZATION)))), headers);
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    /** The cluster that the call is meant for; empty for any. */
    String cluster() {
        return Objects.requireNonNullElse(headers.get(key(Headers.CLUSTER)), "");
    }

    Recipient recipient() {
        return Recipient.in(name -> Optional.ofNullable(headers.get(key(name))));
    }

    /** How long the running call may wait for another member: so long that the caller still learns who was silent. */
    Duration patience() {
        return Optional.ofNullable(Context.current().getDeadline())
                .map(deadline -> Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS) / 5 * 4))
                .orElse(TIME_MAX);
    }

    /** Cancels a reply when the caller of the running call goes, since its deadline may be far away. */
    <A> CompletionStage<A> whileWaiting(CompletionStage<A> reply) {
        CompletableFuture<A> result = reply.toCompletableFuture();
        Context.current().addListener(gone -> result.cancel(false), Runnable::run);
        // Nobody is left to hear of the cancellation.
        return result.exceptionallyCompose(failure -> result.isCancelled() ? new CompletableFuture<>() : result);
    }

    /** The status with which a call ends after a failure. */
    static StatusRuntimeException status(Throwable failure) {
        ErrorDetail detail = ApplicationService.FAILURES.of(failure).detail();
        Metadata trailers = new Metadata();
        trailers.put(ERROR, detail.toByteArray());
        return ErrorCode.find(detail.getCode())
                .map(code -> Status.Code.valueOf(code.grpcStatus()))
                .orElse(Status.Code.UNKNOWN)
                .toStatus()
                .withDescription(detail.getMessage())
                .asRuntimeException(trailers);
    }

    @Override
    public String toString() {
        return caller.toString();
    }
}
