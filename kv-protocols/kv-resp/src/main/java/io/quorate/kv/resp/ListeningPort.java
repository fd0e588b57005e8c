package io.quorate.kv.resp;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.KvProtocol;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** A listening socket, and the connections that it has accepted. Thread-safe. */
final class ListeningPort {

    private static final int BACKLOG = 1_024;

    private final OpenChannels accepted = new OpenChannels();
    private final Channel listener;
    private final String address;

    /**
     * Binds an address.
     *
     * @param serve gets each new connection, on its event loop
     * @throws IllegalStateException if the address cannot be bound
     */
    ListeningPort(String configured, EventLoopGroup threads, ConnectionLimit.Port limit, Consumer<Channel> serve) {
        HostPort at = KvProtocol.endpoint(configured);
        try {
            this.listener = bootstrap()
                    .group(threads)
                    .channel(Epoll.isAvailable() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
                    .option(ChannelOption.SO_BACKLOG, BACKLOG)
                    .option(ChannelOption.SO_REUSEADDR, true)
                    .childOption(ChannelOption.TCP_NODELAY, true)
                    .childOption(ChannelOption.SO_KEEPALIVE, true)
                    .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                    .handler(new AcceptedConnections(limit))
                    .childHandler(new Acceptor(serve))
                    .bind(new InetSocketAddress(at.host(), at.port()))
                    .syncUninterruptibly()
                    .channel();
        } catch (Exception e) {
            // Netty rethrows the JDK's exceptions, checked ones too.
            throw new IllegalStateException("cannot serve clients at " + configured + ": " + e.getMessage(), e);
        }
        this.address = new HostPort(at.host(), ((InetSocketAddress) listener.localAddress()).getPort()).toString();
    }

    /**
     * Sets TCP keepalive to detect a dead host within two minutes instead of two hours, if epoll is available. Until
     * then, a client of that host that is blocked in a pop can still consume an element.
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

        private final Consumer<Channel> serve;

        Acceptor(Consumer<Channel> serve) {
            this.serve = serve;
        }

        @Override
        protected void initChannel(Channel channel) {
            if (accepted.add(channel)) {
                serve.accept(channel);
            } else {
                channel.close();
            }
        }
    }

    String address() {
        return address;
    }

    OpenChannels accepted() {
        return accepted;
    }

    void stopListening() {
        if (listener.isOpen()) {
            listener.close().awaitUninterruptibly();
        }
    }
}
