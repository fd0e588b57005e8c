package io.quorate.bench.transport;

import com.google.common.io.Closer;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The echo end of the two baselines, which use Netty without any transport. Each end has one thread, uses epoll where
 * available, and flushes once per read.
 */
final class NettyEcho {

    /** The baseline that echoes bytes without parsing them: the most that the machine can do. */
    static final String BYTES = "netty";

    /** The baseline that copies each payload out of the stream, as a transport must. */
    static final String FRAMES = "netty-frames";

    static final List<String> NAMES = List.of(BYTES, FRAMES);

    private NettyEcho() {}

    /** Starts an echo on the loopback interface. */
    static void start(int port, boolean framed, Closer closer) {
        new ServerBootstrap()
                .group(eventLoop("bench-netty-echo", closer))
                .channel(Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(framed ? new FrameEcho() : new ByteEcho());
                    }
                })
                .bind(InetAddress.getLoopbackAddress(), port)
                .syncUninterruptibly();
    }

    /** Creates an event loop of one thread, which the closer shuts down. */
    static EventLoopGroup eventLoop(String name, Closer closer) {
        IoHandlerFactory io = Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(name, true), io);
        closer.register(() -> loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly());
        return loop;
    }

    private static final class ByteEcho extends ChannelInboundHandlerAdapter {
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            context.write(message, context.voidPromise());
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            context.flush();
        }
    }

    private static final class FrameEcho extends PayloadDecoder {
        @Override
        void received(ChannelHandlerContext context, byte[][] payloads, int count) {
            int bytes = 0;
            for (int i = 0; i < count; i++) {
                bytes += HEADER_BYTES + payloads[i].length;
            }
            ByteBuf echo = context.alloc().directBuffer(bytes);
            for (int i = 0; i < count; i++) {
                echo.writeInt(payloads[i].length).writeBytes(payloads[i]);
            }
            context.writeAndFlush(echo, context.voidPromise());
        }
    }
}
