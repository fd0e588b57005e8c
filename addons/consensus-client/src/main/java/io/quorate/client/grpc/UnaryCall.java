package io.quorate.client.grpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.quorate.api.ConsensusError;
import io.quorate.client.channel.SentTracer;
import io.quorate.client.group.NoAnswer;
import io.quorate.support.session.CallerFailure;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A call that travels alone, since it may be larger than the replica accepts. Confined to the loop. */
final class UnaryCall<A> extends ClientCall.Listener<A> {

    final CompletableFuture<A> reply = new CompletableFuture<>();
    private final String endpoint;
    private final int bytes;
    private final SentTracer tracer = new SentTracer();
    private @Nullable A received;

    UnaryCall(String endpoint, int bytes) {
        this.endpoint = endpoint;
        this.bytes = bytes;
    }

    CallOptions options() {
        return CallOptions.DEFAULT.withStreamTracerFactory(tracer);
    }

    @Override
    public void onMessage(A message) {
        received = message;
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        Optional<CallerFailure> answer = PortWire.answerIn(trailers);
        OptionalLong limit = PortWire.exceededLimit(status);
        if (received != null) {
            reply.complete(received);
        } else if (answer.isPresent()) {
            reply.completeExceptionally(answer.get());
        } else if (limit.isPresent() && bytes > limit.getAsLong()) {
            reply.completeExceptionally(
                    CallerFailure.of(new ConsensusError.TooLarge("a request", bytes, limit.getAsLong())));
        } else {
            reply.completeExceptionally(NoAnswer.broken(endpoint, PortWire.reason(status), tracer.isSent()));
        }
    }
}
