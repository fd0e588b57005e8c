package io.quorate.transport.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.transport.net.SocketNetwork;
import java.net.SocketAddress;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Set;

/**
 * Limits the incoming connections on which no peer has completed the handshake. At the limit, accepting a new
 * connection closes the oldest, so that such connections can neither use up the file descriptors nor lock peers out.
 * Confined to the server's event loop.
 */
final class UnknownCallers extends ChannelInboundHandlerAdapter {

    /**
     * What such a connection may send in all. The flow window, which suits peers, would let it fill far more memory.
     */
    static final int BYTES_MAX = 1 << 20;

    /** The connections without a completed handshake, oldest first. */
    private final Set<Channel> channels = new LinkedHashSet<>();

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        if (channels.size() >= SocketNetwork.HANDSHAKING_MAX) {
            Channel oldest = channels.iterator().next();
            channels.remove(oldest);
            ServerSockets.close(oldest);
        }
        Channel channel = (Channel) accepted;
        channels.add(channel);
        channel.pipeline().addFirst(new ByteLimit());
        channel.closeFuture().addListener(closed -> channels.remove(channel));
        context.fireChannelRead(channel);
    }

    /** Counts what one connection receives, until a peer is admitted on it. */
    private final class ByteLimit extends ChannelInboundHandlerAdapter {
        private long bytes;

        @Override
        public void channelRead(ChannelHandlerContext context, Object read) {
            bytes += read instanceof ByteBuf buffer ? buffer.readableBytes() : 0;
            context.fireChannelRead(read);
            if (!channels.contains(context.channel()) && context.channel().isOpen()) {
                context.pipeline().remove(this);
            } else if (bytes > BYTES_MAX) {
                ServerSockets.close(context.channel());
            }
        }
    }

    /**
     * Stops counting a connection against the limit on unidentified connections, since a peer has completed the
     * handshake on it.
     */
    void admitted(Attributes connection) {
        SocketAddress remote = connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        channels.removeIf(channel -> Objects.equals(channel.remoteAddress(), remote));
    }
}
