package io.quorate.bench.transport;

import com.google.common.io.Closer;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.quorate.bench.cluster.ChildJvm;
import io.quorate.bench.load.Poll;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.IntConsumer;

/**
 * An {@link EchoLink} to a {@link NettyEcho}, which sends each batch with one flush.
 *
 * <p>In unframed mode, a batch is just its payloads. They are never parsed: TCP keeps the order, so the number of bytes
 * received shows when the oldest batch is back. In framed mode, each payload has a length prefix, begins with the slot
 * number of its batch, and is copied out of the stream at both ends, as a transport does with its messages.
 */
final class NettyLink implements EchoLink {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);

    private final int size;
    private final boolean framed;
    private final Channel channel;

    /** The slots of the unframed batches in flight, the oldest first. */
    private final Queue<Integer> inFlight = new ConcurrentLinkedQueue<>();

    private volatile Receiver receiver = (slot, envelopes) -> {};
    private volatile int batch = 1;

    /**
     * Connects to the echo server in the child JVM, as soon as that server listens. Payloads have {@code size} bytes.
     */
    NettyLink(int port, int size, boolean framed, ChildJvm child, Closer closer) throws InterruptedException {
        this.size = size;
        this.framed = framed;
        Bootstrap bootstrap = new Bootstrap()
                .group(NettyEcho.eventLoop("bench-netty-link", closer))
                .channel(Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .remoteAddress(InetAddress.getLoopbackAddress(), port);
        this.channel = Poll.forValue(
                CONNECT_TIMEOUT,
                () -> child.checkRunning() ? tryConnect(bootstrap) : Optional.empty(),
                () -> "the second process does not listen: " + child.lastOutput());
    }

    private Optional<Channel> tryConnect(Bootstrap bootstrap) {
        bootstrap.handler(framed ? new FrameReceiver() : new ByteReceiver());
        ChannelFuture attempt = bootstrap.connect().awaitUninterruptibly();
        return attempt.isSuccess() ? Optional.of(attempt.channel()) : Optional.empty();
    }

    private final class ByteReceiver extends SimpleChannelInboundHandler<ByteBuf> {

        /** The bytes received of batches that are not complete yet. */
        private int received;

        @Override
        protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) {
            int envelopes = batch;
            received += bytes.readableBytes();
            while (received >= envelopes * size) {
                received -= envelopes * size;
                receiver.echoed(inFlight.remove(), envelopes);
            }
        }
    }

    private final class FrameReceiver extends PayloadDecoder {
        @Override
        void received(ChannelHandlerContext context, byte[][] payloads, int count) {
            Receiver current = receiver;
            for (int i = 0; i < count; i++) {
                current.echoed(ByteBuffer.wrap(payloads[i]).getInt(), 1);
            }
        }
    }

    @Override
    public IntConsumer prepare(Traffic traffic, Receiver newReceiver) {
        receiver = newReceiver;
        batch = traffic.batch();
        ByteBuf[] bySlot = new ByteBuf[traffic.slots()];
        Arrays.setAll(bySlot, this::encodeBatch);
        return slot -> {
            if (!framed) {
                inFlight.add(slot);
            }
            channel.writeAndFlush(bySlot[slot].duplicate(), channel.voidPromise());
        };
    }

    /** Encodes a batch. The buffer is sent many times, so Netty must not release it; the garbage collector frees it. */
    private ByteBuf encodeBatch(int slot) {
        int header = framed ? PayloadDecoder.HEADER_BYTES : 0;
        ByteBuffer bytes = ByteBuffer.allocateDirect(batch * (header + size));
        for (int at = 0; at < bytes.capacity(); at += header + size) {
            if (framed) {
                bytes.putInt(at, size);
            }
            bytes.putInt(at + header, slot);
        }
        return Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(bytes));
    }

    @Override
    public String describe() {
        return channel.isActive() ? "the connection is up" : "the connection is broken";
    }
}
