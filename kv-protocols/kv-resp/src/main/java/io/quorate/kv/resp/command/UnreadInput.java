package io.quorate.kv.resp.command;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayList;
import java.util.List;

/**
 * What a client has sent, and no namespace has executed yet. Whoever gets it must pass on or release its buffers.
 *
 * @param hasEnded whether the client has closed its output
 */
public record UnreadInput(List<ByteBuf> bytes, boolean hasEnded) {

    public static final UnreadInput NONE = new UnreadInput(List.of(), false);

    UnreadInput after(ByteBuf first) {
        List<ByteBuf> all = new ArrayList<>(List.of(first));
        all.addAll(bytes);
        return new UnreadInput(all, hasEnded);
    }

    /** Adds the next handler of a connection, which then reads this input. */
    public void passTo(Channel channel, ChannelInboundHandler handler) {
        ChannelHandlerContext context = channel.pipeline().addLast(handler).context(handler);
        try {
            for (ByteBuf next : bytes) {
                handler.channelRead(context, next);
            }
            if (hasEnded) {
                handler.userEventTriggered(context, ChannelInputShutdownEvent.INSTANCE);
            }
        } catch (Exception e) {
            channel.pipeline().fireExceptionCaught(e);
        }
    }

    public void release() {
        bytes.forEach(ByteBuf::release);
    }
}
