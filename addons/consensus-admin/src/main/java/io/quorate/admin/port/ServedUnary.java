package io.quorate.admin.port;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.quorate.group.v1.Failure;
import io.quorate.support.observe.TraceHeaders;
import java.util.Objects;

/** A call with one request and one reply. */
final class ServedUnary extends ServedCall {

    private static final Metadata.Key<String> TRACEPARENT =
            Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> TRACESTATE =
            Metadata.Key.of("tracestate", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<String> BAGGAGE = Metadata.Key.of("baggage", Metadata.ASCII_STRING_MARSHALLER);

    private final String method;
    private final TraceHeaders trace;
    private boolean hasRequest;

    ServedUnary(Port port, ServerCall<byte[], byte[]> call, Metadata headers, String method) {
        super(port, call, headers);
        this.method = method;
        this.trace =
                new TraceHeaders(textOf(headers, TRACEPARENT), textOf(headers, TRACESTATE), textOf(headers, BAGGAGE));
    }

    private static String textOf(Metadata headers, Metadata.Key<String> name) {
        return Objects.requireNonNullElse(headers.get(name), "");
    }

    @Override
    TraceHeaders traceHeaders() {
        return trace;
    }

    /** gRPC would buffer further messages, uncounted, if they were not asked for. */
    @Override
    void begin() {
        call.request(Integer.MAX_VALUE);
    }

    @Override
    public void onMessage(byte[] request) {
        if (!hasRequest) {
            hasRequest = true;
            run(
                    0,
                    method,
                    UnsafeByteOperations.unsafeWrap(request),
                    role -> user(role, method),
                    reply -> port.loop().execute(() -> send(reply)));
        }
    }

    @Override
    public void onHalfClose() {
        if (!hasRequest) {
            fail(GroupCalls.invalid("the call has no request"));
        }
    }

    private void send(Reply reply) {
        if (reply.body() instanceof Failure failure) {
            fail(failure);
        } else if (!hasEnded()) {
            call.sendHeaders(new Metadata());
            call.sendMessage(reply.body().toByteArray());
            end();
        }
    }
}
