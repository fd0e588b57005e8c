package io.quorate.kv.resp;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import java.util.Optional;

/**
 * Counts each connection against the limit as soon as it is accepted. Counting it on its own event loop could be too
 * late: by then, a burst of connections may have used up the file descriptors.
 */
final class AcceptedConnections extends ChannelInboundHandlerAdapter {

    private static final AttributeKey<ConnectionLimit.Permit> PERMIT =
            AttributeKey.valueOf(AcceptedConnections.class, "permit");

    private final ConnectionLimit.Port port;

    AcceptedConnections(ConnectionLimit.Port port) {
        this.port = port;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel channel = (Channel) accepted;
        Optional<ConnectionLimit.Permit> permit = port.accept(channel::close);
        if (permit.isEmpty()) {
            channel.unsafe().closeForcibly();
            return;
        }
        channel.attr(PERMIT).set(permit.get());
        channel.closeFuture().addListener(closed -> permit.get().release());
        context.fireChannelRead(channel);
    }

    /**
     * The permit that this handler has acquired for a connection from the node's {@link ConnectionLimit}. A connection
     * beyond the limit has one too.
     */
    static ConnectionLimit.Permit permit(Channel channel) {
        return channel.attr(PERMIT).get();
    }

    /** Whether a connection was accepted here, and so has a {@link #permit}. */
    static boolean isSocket(Channel channel) {
        return channel.hasAttr(PERMIT);
    }

    /** Counts a socket for a namespace. Returns false if that has its share already. */
    static boolean countFor(ClientBudget namespace, Channel channel) {
        return !isSocket(channel) || namespace.admit(permit(channel));
    }
}
