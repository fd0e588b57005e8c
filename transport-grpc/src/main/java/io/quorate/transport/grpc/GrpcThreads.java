package io.quorate.transport.grpc;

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
import io.quorate.support.ThreadSet;
import io.quorate.support.net.ConnectionLog;
import io.quorate.transport.net.LocalNode;
import io.quorate.transport.net.TransportThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads of one transport. One event loop serves incoming connections and sends messages, and another sends bulk
 * data. Listeners that may block run on workers, at most one per stream.
 */
final class GrpcThreads {

    private static final int WORKERS_MAX = 256;

    /** The part of the close timeout that is reserved for the event loops. */
    private static final long LOOP_SHUTDOWN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final boolean EPOLL = Epoll.isAvailable();

    private final ThreadSet loopThreads = new ThreadSet();
    private final EventLoopGroup messages;
    private final EventLoopGroup bulk;
    private final List<EventLoopGroup> loops;
    private final TransportThreads blocking;
    private final ThreadPoolExecutor workers;

    GrpcThreads(LocalNode local) {
        String name = "grpc-" + local.handshake().node();
        messages = eventLoop(name + "-messages");
        bulk = eventLoop(name + "-bulk");
        loops = List.of(messages, bulk);
        blocking = new TransportThreads("grpc", local);
        workers = blocking.pool("worker", 0, WORKERS_MAX, new SynchronousQueue<>());
        // If every worker is busy, the event loop calls the listeners itself. That is slower, but
        // loses no envelope.
        workers.setRejectedExecutionHandler(new ThreadPoolExecutor.CallerRunsPolicy());
    }

    // The replacement for this deprecated API is missing in Netty 4.1, which an application may
    // use.
    @SuppressWarnings("deprecation")
    private EventLoopGroup eventLoop(String name) {
        ThreadFactory ofNetty = new DefaultThreadFactory(name, true);
        ThreadFactory daemons = ConnectionLog.limitOn(
                task -> loopThreads.add(ofNetty.newThread(task)), NettyServerBuilder.class.getPackageName());
        // A conditional expression would name their common superclass, which Netty 4.1 lacks.
        if (EPOLL) {
            return new EpollEventLoopGroup(1, daemons);
        }
        return new NioEventLoopGroup(1, daemons);
    }

    static ServerChannel newServerChannel() {
        return EPOLL ? new EpollServerSocketChannel() : new NioServerSocketChannel();
    }

    static Class<? extends Channel> channelType() {
        return EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /**
     * The event loop for incoming connections. It also sends messages, so that a reply needs no hand-off to another
     * thread.
     */
    EventLoopGroup server() {
        return messages;
    }

    /** The event loop that sends on {@code channel}. */
    EventLoop sender(io.quorate.api.Channel channel) {
        return (channel == io.quorate.api.Channel.BULK ? bulk : messages).next();
    }

    Executor workers() {
        return workers;
    }

    /**
     * Stops all threads, and waits for all but the calling thread to exit, at most until the deadline. Workers stop
     * first, since their last tasks may need the event loops.
     */
    void close(long deadlineNanos) {
        blocking.close(deadlineNanos - LOOP_SHUTDOWN_NANOS);
        loops.forEach(group -> group.shutdownGracefully(0, LOOP_SHUTDOWN_NANOS, TimeUnit.NANOSECONDS));
        loopThreads.awaitExit(Duration.ofNanos(deadlineNanos - System.nanoTime()));
    }
}
