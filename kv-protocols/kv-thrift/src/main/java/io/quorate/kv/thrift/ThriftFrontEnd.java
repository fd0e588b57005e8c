package io.quorate.kv.thrift;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvFrontEnd;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Serves clients over Thrift. A few threads serve all connections; an idle connection costs a socket and some KiB. */
final class ThriftFrontEnd implements KvFrontEnd {

    private static final int BACKLOG = 1_024;
    private static final long CLOSE_NANOS = FrontEndLimits.SHUTDOWN_GRACE.toNanos();
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** An oversized request up to this size is skipped and refused; a larger one closes its connection. */
    private static final int SKIPPED_BYTES_MAX = 256 << 20;

    /** How long a connection beyond the connection limit stays open, so that its first calls get an error reply. */
    private static final long SURPLUS_SECONDS = 3;

    private final FrontEndContext context;
    private final FrontEndLimits limits;
    private final @Nullable Supplier<SSLEngine> tls;
    private final EventLoopGroup threads;
    private final Map<Channel, ServedConnection> connections = new ConcurrentHashMap<>();
    private final BufferLimit buffers;
    private final ConnectionLimit.Port port;
    private final Channel server;
    private volatile boolean closed;

    ThriftFrontEnd(FrontEndContext context, ClientBudget budget) {
        this.context = context;
        this.limits = budget.limits();
        this.buffers = budget.buffers();
        this.port = budget.addPort();
        this.tls = context.tls()
                .map(files -> files.serverEngines(context.certificates()))
                .orElse(null);
        this.threads =
                EventLoops.create("kv-thrift", Math.max(2, Runtime.getRuntime().availableProcessors()));
        this.server = listen();
    }

    private Channel listen() {
        try {
            return new ServerBootstrap()
                    .group(threads)
                    .channel(NioServerSocketChannel.class)
                    .option(ChannelOption.SO_BACKLOG, BACKLOG)
                    .option(ChannelOption.SO_REUSEADDR, true)
                    .childOption(ChannelOption.TCP_NODELAY, true)
                    .childOption(ChannelOption.SO_KEEPALIVE, true)
                    .handler(new AcceptedConnections(port))
                    .childHandler(new ChannelInitializer<SocketChannel>() {
                        @Override
                        protected void initChannel(SocketChannel channel) {
                            admit(channel);
                        }
                    })
                    .bind(new InetSocketAddress(context.host(), context.port()))
                    .syncUninterruptibly()
                    .channel();
        } catch (Exception | Error e) {
            // The catch is this broad because Netty rethrows the JDK's checked exceptions without
            // declaring them.
            threads.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw context.bindFailure(e);
        }
    }

    private void admit(SocketChannel channel) {
        ConnectionLimit.Permit permit = AcceptedConnections.permit(channel);
        BufferLimit.Share memory = buffers.open(() -> ServedConnection.closeIfUnread(channel));
        ServedConnection connection = new ServedConnection(
                channel, context.admission(), limits, budget -> admitCall(channel, permit, budget), memory);
        connections.put(channel, connection);
        channel.closeFuture().addListener(end -> {
            connections.remove(channel);
            memory.close();
        });
        if (closed) {
            channel.close();
            return;
        }
        if (!permit.admit()) {
            channel.eventLoop().schedule(() -> closeIfSurplus(permit), SURPLUS_SECONDS, TimeUnit.SECONDS);
        }
        if (tls != null) {
            channel.pipeline().addLast(new SslHandler(tls.get()));
        }
        channel.pipeline()
                .addLast(new FrameDecoder(
                        context.messageBytesMax(),
                        SKIPPED_BYTES_MAX,
                        memory::tryAdd,
                        limits.requestTimeout().toNanos()))
                .addLast(new FlowControlHandler())
                .addLast(new IdleStateHandler(0, 0, limits.idleTimeout().toNanos(), TimeUnit.NANOSECONDS))
                .addLast(connection);
    }

    /** A connection beyond its namespace's share stays open only until its first calls have their errors. */
    private static boolean admitCall(Channel channel, ConnectionLimit.Permit permit, Optional<ClientBudget> budget) {
        if (!permit.admit()) {
            return false;
        }
        boolean isWithinShare = budget.isEmpty() || budget.get().admit(permit);
        if (!isWithinShare) {
            channel.eventLoop().schedule(permit::disconnect, SURPLUS_SECONDS, TimeUnit.SECONDS);
        }
        return isWithinShare;
    }

    private static void closeIfSurplus(ConnectionLimit.Permit permit) {
        if (!permit.admit()) {
            permit.disconnect();
        }
    }

    /** How many admitted connections are open. */
    int connections() {
        return port.admitted();
    }

    @Override
    public OptionalInt openConnections() {
        return OptionalInt.of(connections());
    }

    @Override
    public String address() {
        int bound = ((InetSocketAddress) server.localAddress()).getPort();
        return new HostPort(context.host(), bound).toString();
    }

    @Override
    public void kill() {
        end(0);
    }

    @Override
    public void close() {
        end(CLOSE_NANOS);
    }

    private void end(long graceNanos) {
        if (closed) {
            return;
        }
        closed = true;
        server.close().awaitUninterruptibly();
        long startNanos = System.nanoTime();
        while (isBusy() && System.nanoTime() - startNanos < graceNanos) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        List<ChannelFuture> ends = new ArrayList<>();
        connections.keySet().forEach(channel -> ends.add(channel.close()));
        // Wait for the connections to close first, because stopping the event loops drops the
        // replies that are not written yet.
        ends.forEach(end -> end.awaitUninterruptibly(CLOSE_NANOS, TimeUnit.NANOSECONDS));
        threads.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }

    private boolean isBusy() {
        boolean busy = false;
        for (ServedConnection connection : connections.values()) {
            busy |= connection.startClosing();
        }
        return busy;
    }
}
