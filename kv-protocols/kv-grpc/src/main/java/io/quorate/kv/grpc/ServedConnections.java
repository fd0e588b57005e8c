package io.quorate.kv.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerTransportFilter;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.KvCaller;
import java.net.SocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the client connections of a front end. A connection counts from the moment its socket is accepted; gRPC itself
 * does not report that moment. The client's certificate is read once, after the TLS handshake.
 */
final class ServedConnections extends ServerTransportFilter {

    /** Identifies a socket: gRPC does not reveal the channel of a connection. */
    private record Ends(
            @Nullable SocketAddress local, @Nullable SocketAddress remote) {}

    private final ClientBudget budget;
    private final ConnectionLimit.Port port;
    private final Map<Ends, ConnectionLimit.Permit> permits = new ConcurrentHashMap<>();

    ServedConnections(ClientBudget budget) {
        this.budget = budget;
        this.port = budget.addPort();
    }

    /** Creates the channel at which the front end listens. */
    ServerChannel newListener() {
        ServerChannel listener = EventLoops.newServerChannel();
        listener.pipeline().addLast(new Acceptor());
        return listener;
    }

    private final class Acceptor extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) {
            Channel channel = (Channel) accepted;
            Optional<ConnectionLimit.Permit> permit = port.accept(() -> disconnect(channel));
            if (permit.isEmpty()) {
                channel.unsafe().closeForcibly();
                return;
            }
            Ends ends = new Ends(channel.localAddress(), channel.remoteAddress());
            permits.put(ends, permit.get());
            channel.closeFuture().addListener(closed -> {
                permits.remove(ends, permit.get());
                permit.get().release();
            });
            context.fireChannelRead(channel);
        }
    }

    /** Bypasses gRPC's graceful close, which waits for the client. */
    private static void disconnect(Channel channel) {
        channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
    }

    @Override
    public Attributes transportReady(Attributes attributes) {
        return find(
                        attributes.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR),
                        attributes.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR),
                        attributes.get(Grpc.TRANSPORT_ATTR_SSL_SESSION))
                .map(served ->
                        attributes.toBuilder().set(ServedConnection.KEY, served).build())
                .orElse(attributes);
    }

    /** The state for a connection after its handshake; empty if its socket has closed meanwhile. */
    Optional<ServedConnection> find(
            @Nullable SocketAddress local, @Nullable SocketAddress remote, @Nullable SSLSession tls) {
        return Optional.ofNullable(permits.get(new Ends(local, remote)))
                .map(permit -> new ServedConnection(KvCaller.ofPeer(remote, tls), permit, budget));
    }

    /** The number of admitted connections. */
    int count() {
        return port.admitted();
    }
}
