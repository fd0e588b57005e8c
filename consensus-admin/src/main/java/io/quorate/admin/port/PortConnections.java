package io.quorate.admin.port;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.SocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Limits the connections of an admin port. At the limit, a new connection replaces the oldest on
 * which no call was allowed, so that strangers can neither use up the application's file
 * descriptors nor lock operators out. If there is none, the new one is closed. All channels must
 * share one event loop.
 */
final class PortConnections extends ChannelInboundHandlerAdapter {

    static final int CONNECTIONS_MAX = 128;

    /** The connections on which no call was allowed yet, oldest first. */
    private final Set<Channel> strangers = new LinkedHashSet<>();

    private final Set<Channel> open = new LinkedHashSet<>();

    /** Creates the channel at which the port listens. */
    ServerChannel newListener() {
        ServerChannel listener = new NioServerSocketChannel();
        listener.pipeline().addLast(this);
        return listener;
    }

    @Override
    public synchronized void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel channel = (Channel) accepted;
        if (open.size() >= CONNECTIONS_MAX) {
            Optional<Channel> oldest = strangers.stream().findFirst();
            if (oldest.isEmpty()) {
                channel.unsafe().closeForcibly();
                return;
            }
            strangers.remove(oldest.get());
            close(oldest.get());
        }
        open.add(channel);
        strangers.add(channel);
        channel.closeFuture().addListener(closed -> onClosed(channel));
        context.fireChannelRead(channel);
    }

    private synchronized void onClosed(Channel channel) {
        open.remove(channel);
        strangers.remove(channel);
    }

    /** Closes all connections. Only the event loop may call this. */
    synchronized void closeAll() {
        List.copyOf(open).forEach(PortConnections::close);
    }

    /** Bypasses gRPC's graceful close, which waits for the caller. */
    private static void close(Channel channel) {
        channel.unsafe().close(channel.voidPromise());
    }

    /** Keeps a connection from being replaced, since a call was allowed on it. */
    synchronized void onAllowed(Attributes connection) {
        SocketAddress remote = connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        strangers.removeIf(channel -> Objects.equals(channel.remoteAddress(), remote));
    }
}
