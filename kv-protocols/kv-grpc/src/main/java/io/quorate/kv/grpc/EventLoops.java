package io.quorate.kv.grpc;

import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollEventLoopGroup;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.support.net.ConnectionLog;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates Netty event loops. All gRPC clients of a process share one group, which stops when the last connection
 * closes. Each front end has its own group.
 */
final class EventLoops {

    private static final boolean EPOLL = Epoll.isAvailable();

    private static @Nullable EventLoopGroup clients;
    private static int users;

    private EventLoops() {}

    /** Returns an event loop for a new client connection. */
    static synchronized EventLoop acquire() {
        if (clients == null) {
            clients = create("kv-client-grpc", Runtime.getRuntime().availableProcessors());
        }
        users++;
        return clients.next();
    }

    /** Releases the event loop of a closed client connection. */
    static synchronized void release() {
        users--;
        if (users == 0 && clients != null) {
            stop(clients);
            clients = null;
        }
    }

    // The API is deprecated, but an application may use Netty 4.1, which lacks its replacement.
    @SuppressWarnings("deprecation")
    static EventLoopGroup create(String name, int count) {
        ThreadFactory daemons =
                ConnectionLog.limitOn(new DefaultThreadFactory(name, true), NettyServerBuilder.class.getPackageName());
        // A conditional expression would name their common superclass, which Netty 4.1 lacks.
        if (EPOLL) {
            return new EpollEventLoopGroup(count, daemons);
        }
        return new NioEventLoopGroup(count, daemons);
    }

    /** Stops event loops gracefully, as soon as they have finished closing their connections. */
    static void stop(EventLoopGroup threads) {
        threads.shutdownGracefully(100, 2_000, TimeUnit.MILLISECONDS);
    }

    static Class<? extends Channel> channelType() {
        return EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    static ServerChannel newServerChannel() {
        return EPOLL ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    }
}
