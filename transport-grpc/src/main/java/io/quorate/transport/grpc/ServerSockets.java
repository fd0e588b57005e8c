package io.quorate.transport.grpc;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The open sockets of a server: its listener and its connections. Confined to its event loop. */
final class ServerSockets extends ChannelInboundHandlerAdapter {

    private final Set<Channel> open = new LinkedHashSet<>();

    /** Creates the channel at which the server listens. */
    ServerChannel newListener(UnknownCallers unknown) {
        ServerChannel listener = GrpcThreads.newServerChannel();
        listener.pipeline().addLast(this, unknown);
        return listener;
    }

    @Override
    public void channelRegistered(ChannelHandlerContext context) {
        add(context.channel());
        context.fireChannelRegistered();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        add((Channel) accepted);
        context.fireChannelRead(accepted);
    }

    private void add(Channel channel) {
        open.add(channel);
        channel.closeFuture().addListener(closed -> open.remove(channel));
    }

    void closeAll() {
        List.copyOf(open).forEach(ServerSockets::close);
    }

    /** Bypasses gRPC's graceful close, which waits for the caller. */
    static void close(Channel channel) {
        channel.unsafe().close(channel.voidPromise());
    }
}
