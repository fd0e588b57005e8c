package io.quorate.admin.port;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Limits the connections of a port. At the limit, a new connection replaces the oldest on which no call was allowed, so
 * that strangers can neither use up the application's file descriptors nor lock others out. If there is none, the new
 * one is closed. All channels must share one event loop.
 */
final class PortConnections extends ChannelInboundHandlerAdapter {

    /** The limit of an admin port. */
    static final int CONNECTIONS_MAX = 128;

    private record Ends(
            @Nullable SocketAddress remote, @Nullable SocketAddress local) {
        static Ends of(Attributes connection) {
            return new Ends(
                    connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), connection.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR));
        }
    }

    private final int allowedMax;
    private final int spareMax;

    /** The connections on which no call was allowed yet, oldest first. */
    private final Set<Channel> strangers = new LinkedHashSet<>();

    private final Map<Ends, Channel> open = new HashMap<>();

    /**
     * @param allowedMax the most connections on which calls are allowed
     * @param spareMax how many more are kept, so that their callers hear why they are refused
     */
    PortConnections(int allowedMax, int spareMax) {
        this.allowedMax = allowedMax;
        this.spareMax = spareMax;
    }

    /** Creates the channel at which the port listens. */
    ServerChannel newListener() {
        ServerChannel listener = new NioServerSocketChannel();
        listener.pipeline().addLast(this);
        return listener;
    }

    @Override
    public synchronized void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel channel = (Channel) accepted;
        Ends ends = new Ends(channel.remoteAddress(), channel.localAddress());
        // A caller may have reset a connection and used its port again before that was read.
        Optional.ofNullable(open.get(ends)).ifPresent(PortConnections::close);
        if (open.size() >= allowedMax + spareMax) {
            Optional<Channel> oldest = strangers.stream().findFirst();
            if (oldest.isEmpty()) {
                channel.unsafe().closeForcibly();
                return;
            }
            strangers.remove(oldest.get());
            close(oldest.get());
        }
        open.put(ends, channel);
        strangers.add(channel);
        channel.closeFuture().addListener(closed -> onClosed(ends, channel));
        context.fireChannelRead(channel);
    }

    private synchronized void onClosed(Ends ends, Channel channel) {
        open.remove(ends, channel);
        strangers.remove(channel);
    }

    /** Closes all connections. Only the event loop may call this. */
    synchronized void closeAll() {
        List.copyOf(open.values()).forEach(PortConnections::close);
    }

    /** Closes one connection. Only the event loop may call this. */
    synchronized void close(Attributes connection) {
        Optional.ofNullable(open.get(Ends.of(connection))).ifPresent(PortConnections::close);
    }

    /** Bypasses gRPC's graceful close, which waits for the caller. */
    private static void close(Channel channel) {
        channel.unsafe().close(channel.voidPromise());
    }

    /**
     * Keeps a connection from being replaced, since its caller may make a call.
     *
     * @return false if the limit leaves no room for it
     */
    synchronized boolean allow(Attributes connection) {
        Channel channel = open.get(Ends.of(connection));
        if (strangers.contains(channel) && open.size() - strangers.size() >= allowedMax) {
            return false;
        }
        strangers.remove(channel);
        return true;
    }

    synchronized int count() {
        return open.size();
    }

    int allowedMax() {
        return allowedMax;
    }
}
