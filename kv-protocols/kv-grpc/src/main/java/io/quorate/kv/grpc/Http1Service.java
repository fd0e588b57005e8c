package io.quorate.kv.grpc;

import io.netty.channel.Channel;

/** Serves the connections of a {@link GrpcFrontEnd} that do not speak HTTP/2. */
public interface Http1Service {

    /**
     * Takes over a connection after its TLS handshake, by adding handlers to the end of its pipeline. They then receive
     * all its bytes. Called on its event loop.
     */
    void serve(Channel channel, ServedConnection connection);

    /** Closes each connection after its present request, and waits a bounded time for that. */
    void drain();

    /** Closes all connections at once. */
    void kill();
}
