package io.quorate.kv.resp;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The last Netty handler of a connection, which has one at a time. It closes the connection after a failure. */
abstract class ClientHandler extends ChannelInboundHandlerAdapter {

    private static final Logger LOG = LoggerFactory.getLogger(ClientHandler.class);

    /** How long a client may stay idle without authenticating, or leave its replies unread. */
    static final long STALL_SECONDS = 60;

    static final Bytes TOO_MANY_CLIENTS = Bytes.utf8("-ERR max number of clients reached\r\n");

    enum Event {
        /** Fired every second, to enforce the timeouts. */
        CHECK_IDLE,
        /** The port or the node is shutting down: answer the accepted requests, and then close. */
        DRAIN
    }

    /** Sends the error for too many connections, and closes the connection. */
    static void refuse(Channel channel) {
        channel.writeAndFlush(Unpooled.wrappedBuffer(TOO_MANY_CLIENTS.toByteArray()))
                .addListener(ChannelFutureListener.CLOSE);
    }

    /**
     * Closes a connection once its replies are flushed. If the client may still be sending, its input is first
     * discarded for a second: closing a socket with unread input resets the connection, which can lose replies.
     */
    static void closeAfterReplies(Channel channel, boolean stillSends) {
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (stillSends && channel.isOpen() && channel instanceof DuplexChannel socket) {
                socket.config().setAutoRead(true);
                SslHandler tls = socket.pipeline().get(SslHandler.class);
                (tls == null ? written : tls.closeOutbound()).addListener(sent -> socket.shutdownOutput());
                socket.eventLoop().schedule(() -> socket.close(), 1, TimeUnit.SECONDS);
            } else {
                channel.close();
            }
        });
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        Channel channel = context.channel();
        if (failure instanceof IOException || failure.getCause() instanceof IOException) {
            LOG.debug("the RESP connection of {} failed", channel.remoteAddress(), failure);
        } else {
            LOG.error("the RESP connection of {} failed unexpectedly", channel.remoteAddress(), failure);
        }
        channel.close();
    }
}
