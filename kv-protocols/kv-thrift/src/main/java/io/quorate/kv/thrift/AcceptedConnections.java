package io.quorate.kv.thrift;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import io.quorate.kv.protocol.ConnectionLimit;
import java.util.Optional;

/**
 * Counts each connection as soon as it is accepted. Counting it on its own event loop could be too late: by then, a
 * burst of connections may have used up the file descriptors.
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

    /** The {@link ConnectionLimit} permit that this handler acquired when it accepted the channel. */
    static ConnectionLimit.Permit permit(Channel channel) {
        return channel.attr(PERMIT).get();
    }
}
