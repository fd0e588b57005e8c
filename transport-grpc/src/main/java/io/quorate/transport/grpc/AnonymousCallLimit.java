package io.quorate.transport.grpc;

import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;

/**
 * Limits the size of calls to the health and reflection services. Anyone may call these without a handshake, and they
 * need only a few bytes, but gRPC's own message limit applies to the entire server and must fit the largest batch.
 */
final class AnonymousCallLimit extends ServerStreamTracer.Factory {

    /** The limit for all messages of one call together. */
    static final int BYTES_MAX = 16 << 10;

    private static final ServerStreamTracer UNBOUNDED = new ServerStreamTracer() {};

    private final String unbounded;

    /**
     * Limits the calls of all services except one.
     *
     * @param service the name of the exempt service, which reads no message before a successful handshake
     */
    AnonymousCallLimit(String service) {
        unbounded = service + "/";
    }

    @Override
    public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
        return method.startsWith(unbounded) ? UNBOUNDED : new Bounded();
    }

    private static final class Bounded extends ServerStreamTracer {
        private long bytes;

        /** Throwing here aborts the call before the entire message has been buffered. */
        @Override
        public void inboundWireSize(long more) {
            bytes += more;
            if (bytes > BYTES_MAX) {
                throw Status.RESOURCE_EXHAUSTED
                        .withDescription("more than " + BYTES_MAX + " bytes in one call")
                        .asRuntimeException();
            }
        }
    }
}
