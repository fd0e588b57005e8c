package io.quorate.kv.resp;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.kv.resp.command.Arrival;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.tunnel.Signal;

/**
 * Ends a tunnel whose client has sent a login for another namespace. All that the relay has sent since goes back to it,
 * for the next namespace.
 */
final class InputReturn extends ClientHandler {

    private final Arrival next;
    private int seconds;

    InputReturn(Arrival next) {
        this.next = next;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.writeAndFlush(new Signal.Return(next));
        channelWritabilityChanged(context);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        context.writeAndFlush(bytes);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            context.writeAndFlush(Signal.Plain.END_OF_INPUT).addListener(ChannelFutureListener.CLOSE);
        } else if (event == Event.CHECK_IDLE && ++seconds > STALL_SECONDS) {
            context.close();
        }
    }
}
