package io.quorate.kv.resp;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.kv.resp.command.UnreadInput;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.tunnel.Signal;

/**
 * The replica's end of a tunnel. It has the connection served once the relay has described it, and then turns the
 * relay's signals into the events of a socket.
 */
final class RelayedClient extends ClientHandler {

    private final Connections connections;
    private boolean isServed;

    RelayedClient(Connections connections) {
        this.connections = connections;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof Signal.Open open && connections.isMember()) {
            isServed = true;
            context.writeAndFlush(Signal.Plain.ACCEPTED);
            connections.serve(context.channel(), context.executor(), open.arrival(), UnreadInput.NONE);
        } else if (!isServed) {
            if (event != Event.CHECK_IDLE) {
                context.close();
            }
        } else if (event == Signal.Plain.END_OF_INPUT) {
            context.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        } else {
            context.fireUserEventTriggered(event == Signal.Plain.DRAIN ? Event.DRAIN : event);
        }
    }
}
