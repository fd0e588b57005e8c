package io.quorate.kv.resp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvFrontEnd;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.resp.command.Client;
import io.quorate.kv.resp.command.Mode;
import io.quorate.kv.resp.command.Server;
import io.quorate.kv.resp.program.RespProgram;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;

/**
 * Accepts RESP connections. Each event loop batches the commands of its own connections, so having
 * few event loops keeps the batches large.
 */
final class RespFrontEnd implements KvFrontEnd {

    private static final int THREADS_MAX = 8;
    private static final int BACKLOG = 1_024;
    private static final long CLOSE_SECONDS = FrontEndLimits.SHUTDOWN_GRACE.toSeconds();

    private final FrontEndContext context;
    private final Server server;
    private final Optional<Supplier<SSLEngine>> tls;

    private final Connections connections;
    private final EventLoopGroup threads;
    private final Channel listener;
    private final String address;

    RespFrontEnd(FrontEndContext context, KvNode node) {
        this.context = context;
        this.tls = context.tls().map(files -> files.serverEngines(context.certificates()));
        this.threads =
                new MultiThreadIoEventLoopGroup(
                        Math.min(THREADS_MAX, (Runtime.getRuntime().availableProcessors() + 1) / 2),
                        new DefaultThreadFactory("kv-resp", true),
                        Epoll.isAvailable()
                                ? EpollIoHandler.newFactory()
                                : NioIoHandler.newFactory());
        this.connections = new Connections(node, context.budget(), threads.next());
        this.server = connections.server();
        server.mode(Mode.of(node.settings(new RespFrontEndProvider())));
        this.listener = listen();
        this.address =
                new HostPort(
                                context.host(),
                                ((InetSocketAddress) listener.localAddress()).getPort())
                        .toString();
        threads.scheduleWithFixedDelay(
                () -> notifyClients(Connection.Event.CHECK_IDLE), 1, 1, TimeUnit.SECONDS);
        threads.scheduleWithFixedDelay(connections::evictStalled, 1, 1, TimeUnit.SECONDS);
    }

    private Channel listen() {
        try {
            return bootstrap()
                    .group(threads)
                    .channel(
                            Epoll.isAvailable()
                                    ? EpollServerSocketChannel.class
                                    : NioServerSocketChannel.class)
                    .option(ChannelOption.SO_BACKLOG, BACKLOG)
                    .option(ChannelOption.SO_REUSEADDR, true)
                    .childOption(ChannelOption.TCP_NODELAY, true)
                    .childOption(ChannelOption.SO_KEEPALIVE, true)
                    .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                    .handler(new AcceptedConnections(context.budget().addPort()))
                    .childHandler(new Acceptor())
                    .bind(new InetSocketAddress(context.host(), context.port()))
                    .syncUninterruptibly()
                    .channel();
        } catch (Exception e) {
            // Netty rethrows the JDK's exceptions, checked ones too.
            connections.stopListening();
            threads.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw context.bindFailure(e);
        }
    }

    /**
     * Sets TCP keepalive to detect a dead host within two minutes instead of two hours, if epoll is
     * available. Until then, a client of that host that is blocked in a pop can still consume an
     * element.
     */
    private static ServerBootstrap bootstrap() {
        ServerBootstrap bootstrap = new ServerBootstrap();
        return Epoll.isAvailable()
                ? bootstrap
                        .childOption(EpollChannelOption.TCP_KEEPIDLE, 60)
                        .childOption(EpollChannelOption.TCP_KEEPINTVL, 10)
                        .childOption(EpollChannelOption.TCP_KEEPCNT, 6)
                : bootstrap;
    }

    private final class Acceptor extends ChannelInitializer<Channel> {
        @Override
        protected void initChannel(Channel channel) {
            tls.ifPresent(engines -> channel.pipeline().addLast(new SslHandler(engines.get())));
            if (!AcceptedConnections.permit(channel).admit()) {
                Connection.refuse(channel, server);
                return;
            }
            connections.serve(channel, channel.eventLoop());
        }
    }

    private void notifyClients(Connection.Event event) {
        server.clients()
                .forEach(client -> client.channel().pipeline().fireUserEventTriggered(event));
    }

    @Override
    public Optional<String> program() {
        return Optional.of(RespProgram.NAME);
    }

    @Override
    public String address() {
        return address;
    }

    @Override
    public OptionalInt openConnections() {
        return OptionalInt.of(server.clients().size());
    }

    @Override
    public void kill() {
        if (stopListening()) {
            stopThreads();
        }
    }

    @Override
    public void close() {
        if (stopListening()) {
            notifyClients(Connection.Event.DRAIN);
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(CLOSE_SECONDS);
            for (Client client : server.clients()) {
                client.channel()
                        .closeFuture()
                        .awaitUninterruptibly(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            }
            server.waiters()
                    .whenIdle()
                    .awaitUninterruptibly(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
            stopThreads();
        }
    }

    private boolean stopListening() {
        return !threads.isShuttingDown() && listener.close().awaitUninterruptibly().isDone();
    }

    private void stopThreads() {
        connections.stopListening();
        server.clients().forEach(client -> client.channel().close());
        threads.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(2 * CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
