package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.batch.Batchers;
import io.quorate.kv.resp.batch.Pipeline;
import io.quorate.kv.resp.command.Client;
import io.quorate.kv.resp.command.Server;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Netty handler of one client: it feeds requests into the client's {@link Pipeline}, and writes
 * the replies. It stops reading while the pipeline is full or too many replies are unread.
 */
final class Connection extends ChannelInboundHandlerAdapter implements Pipeline.Owner {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** How long a client may stay idle without authenticating, or leave its replies unread. */
    private static final long STALL_SECONDS = 60;

    /** The minimum memory that a queued write is charged, however short it is. */
    private static final int WRITE_BYTES_MIN = 256;

    enum Event {
        /** Fired every second, to enforce the timeouts. */
        CHECK_IDLE,
        /** The node is shutting down: answer the accepted requests, and then close. */
        DRAIN
    }

    private final Client client;
    private final Channel channel;
    private final BufferLimits buffers;
    private final RequestReader input;
    private final Pipeline pipeline;
    private long unreadBytes;
    private long countedBytes;
    private boolean inputEnded;
    private boolean ended;

    private Connection(Client client, Batchers batchers, BufferLimits buffers) {
        this.client = client;
        this.channel = client.channel();
        this.buffers = buffers;
        this.input = new RequestReader(client);
        this.pipeline = new Pipeline(batchers, this);
    }

    /** Serves a new connection, unless there are too many. */
    static void serve(Channel channel, Server server, Batchers batchers, BufferLimits buffers) {
        server.admit(channel)
                .ifPresentOrElse(
                        client ->
                                channel.pipeline()
                                        .addLast(new Connection(client, batchers, buffers)),
                        () ->
                                channel.writeAndFlush(
                                                Unpooled.copiedBuffer(
                                                        "-ERR max number of clients reached\r\n",
                                                        ISO_8859_1))
                                        .addListener(ChannelFutureListener.CLOSE));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        input.add((ByteBuf) message);
        if (ended) {
            input.release();
        }
        advance();
    }

    @Override
    public void advance() {
        do {
            if (!isBackedUp()) {
                input.fill(pipeline);
            }
        } while (!ended && sendReplies());
        if (ended) {
            return;
        }
        if (!countMemory() && client.isEvictable()) {
            LOG.warn(
                    "closing the RESP connection of {}: all connections hold more than {} bytes;"
                            + " send less at once, and read the replies",
                    channel.remoteAddress(),
                    buffers.totalBytesMax());
            close();
        } else if (pipeline.isEmpty()
                && (client.isQuitting() || (inputEnded && input.isExhausted()))) {
            abandon();
        } else {
            if (!isBackedUp()) {
                pipeline.schedule();
            }
            channel.config().setAutoRead(input.wantsMore());
        }
    }

    private boolean isBackedUp() {
        return unreadBytes
                >= (input.wasAuthenticated() ? buffers.unreadBytesMax() : BufferLimits.SMALL_BYTES);
    }

    /** Sends all replies that are ready in one write, and returns whether there were any. */
    private boolean sendReplies() {
        Bytes reply = pipeline.nextReply();
        if (reply == null) {
            return false;
        }
        ByteBuf out = channel.alloc().ioBuffer(Math.max(WRITE_BYTES_MIN, reply.size()));
        for (; reply != null; reply = pipeline.nextReply()) {
            out.writeBytes(reply.toByteArray());
        }
        int size = Math.max(WRITE_BYTES_MIN, out.readableBytes());
        unreadBytes += size;
        channel.writeAndFlush(out).addListener(written -> sent(size));
        return true;
    }

    private void sent(int size) {
        boolean waited = isBackedUp();
        unreadBytes -= size;
        if (waited || ended || unreadBytes > 0) {
            client.markActive();
        }
        if (heldBytes() < countedBytes) {
            countMemory();
        }
        if (waited && !isBackedUp()) {
            channel.eventLoop().execute(this::advance);
        }
    }

    private long heldBytes() {
        return unreadBytes
                + (ended ? 0 : input.heldBytes() + pipeline.bytes() + client.heldBytes());
    }

    private boolean countMemory() {
        long before = countedBytes;
        countedBytes = heldBytes();
        return buffers.resize(before, countedBytes);
    }

    /**
     * Drops the pending requests, and closes the connection once the replies written so far are
     * flushed.
     */
    @Override
    public void abandon() {
        boolean stillSends = !input.isExhausted();
        end();
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER)
                .addListener(written -> closeAfterReplies(stillSends));
    }

    /**
     * Closing a socket with unread input resets the connection, which can lose replies. So if the
     * client is still sending, its input is first discarded for a second.
     */
    private void closeAfterReplies(boolean stillSends) {
        if (stillSends && channel instanceof DuplexChannel socket) {
            socket.config().setAutoRead(true);
            socket.shutdownOutput();
            socket.eventLoop().schedule(this::close, 1, TimeUnit.SECONDS);
        } else {
            close();
        }
    }

    private void close() {
        end();
        channel.close();
    }

    private void end() {
        ended = true;
        input.release();
        pipeline.clear();
        countMemory();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            advance();
        } else if (event == Event.DRAIN) {
            client.quit();
            advance();
        } else if (event == Event.CHECK_IDLE && isOverdue()) {
            close();
        }
    }

    private boolean isOverdue() {
        long idle = client.idleSeconds();
        int idleMax = client.server().idleSecondsMax();
        if (idleMax > 0 && idle > idleMax && pipeline.isEmpty() && unreadBytes == 0) {
            return true;
        }
        return idle > STALL_SECONDS
                && (unreadBytes > 0
                        || ended
                        || !(input.wasAuthenticated() || client.isAuthenticated()));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        end();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (failure instanceof IOException || failure.getCause() instanceof IOException) {
            LOG.debug("the RESP connection of {} failed", channel.remoteAddress(), failure);
        } else {
            LOG.error(
                    "the RESP connection of {} failed unexpectedly",
                    channel.remoteAddress(),
                    failure);
        }
        close();
    }
}
