package io.quorate.transport.grpc;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.transport.net.LocalNode;
import io.quorate.transport.net.TransportThreads;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The threads of one transport: one that serves callers and sends messages, one that sends bulk,
 * and workers that call listeners which may block: one for each stream with something to deliver.
 */
final class GrpcThreads {

    private static final int WORKERS_MAX = 256;

    /** The time that event loops have to end when a transport closes. */
    private static final long LAST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final boolean EPOLL = Epoll.isAvailable();

    private final EventLoopGroup messages;
    private final EventLoopGroup bulk;
    private final List<EventLoopGroup> loops;
    private final TransportThreads blocking;
    private final ThreadPoolExecutor workers;

    GrpcThreads(LocalNode local) {
        String name = "grpc-" + local.handshake().node();
        IoHandlerFactory io = EPOLL ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        messages = new MultiThreadIoEventLoopGroup(1, daemons(name + "-messages"), io);
        bulk = new MultiThreadIoEventLoopGroup(1, daemons(name + "-bulk"), io);
        loops = List.of(messages, bulk);
        blocking = new TransportThreads("grpc", local);
        workers = blocking.pool("worker", 0, WORKERS_MAX, new SynchronousQueue<>());
        // If every worker is busy, the event loop delivers: that is slower, but loses nothing.
        workers.setRejectedExecutionHandler(new ThreadPoolExecutor.CallerRunsPolicy());
    }

    private static ThreadFactory daemons(String name) {
        return new DefaultThreadFactory(name, true);
    }

    static Class<? extends ServerChannel> serverChannelType() {
        return EPOLL ? EpollServerSocketChannel.class : NioServerSocketChannel.class;
    }

    static Class<? extends Channel> channelType() {
        return EPOLL ? EpollSocketChannel.class : NioSocketChannel.class;
    }

    /**
     * The thread that serves callers. It also sends messages, so that answers need no other thread.
     */
    EventLoopGroup server() {
        return messages;
    }

    /** The one thread that sends on {@code channel}. */
    EventLoop sender(io.quorate.api.Channel channel) {
        return (channel == io.quorate.api.Channel.BULK ? bulk : messages).next();
    }

    Executor workers() {
        return workers;
    }

    /**
     * Ends all threads, and waits until a deadline for them, except for the caller's own. Workers
     * go first: their last tasks may need the others.
     */
    void close(long deadlineNanos) {
        blocking.close(deadlineNanos - LAST_NANOS);
        loops.forEach(group -> group.shutdownGracefully(0, LAST_NANOS, TimeUnit.NANOSECONDS));
        try {
            for (EventLoopGroup group : loops) {
                group.awaitTermination(left(deadlineNanos), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long left(long deadlineNanos) {
        return Math.max(0, deadlineNanos - System.nanoTime());
    }
}
