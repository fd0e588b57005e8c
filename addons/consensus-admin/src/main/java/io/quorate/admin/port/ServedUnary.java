package io.quorate.admin.port;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.quorate.group.v1.Failure;

/** A call with one request and one reply. */
final class ServedUnary extends ServedCall {

    private final String method;
    private boolean hasRequest;

    ServedUnary(Port port, ServerCall<byte[], byte[]> call, Metadata headers, String method) {
        super(port, call, headers);
        this.method = method;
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
