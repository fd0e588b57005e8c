package io.quorate.kv.resp;

import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.nio.NioIoHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorate.kv.protocol.ConnectionLimit;
import io.quorate.kv.protocol.FrontEndContext;
import io.quorate.kv.protocol.FrontEndLimits;
import io.quorate.kv.protocol.KvNode;
import io.quorate.kv.protocol.namespace.NamespaceFrontEnd;
import io.quorate.kv.protocol.namespace.SharedFrontEnd;
import io.quorate.kv.resp.program.RespProgram;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;

/**
 * Accepts RESP connections, for all namespaces. Each event loop batches the commands of its own connections, so having
 * few event loops keeps the batches large.
 */
final class RespFrontEnd implements SharedFrontEnd {

    private static final int THREADS_MAX = 8;
    private static final long CLOSE_SECONDS = FrontEndLimits.SHUTDOWN_GRACE.toSeconds();

    private final Optional<Supplier<SSLEngine>> tls;
    private final EventLoopGroup threads;
    private final Namespaces namespaces;

    /** The limit of the sockets of all ports. */
    private final ConnectionLimit.Port sockets;

    private final Set<ListeningPort> ports = ConcurrentHashMap.newKeySet();
    private final String address;

    RespFrontEnd(FrontEndContext context, KvNode node) {
        this.tls = context.tls().map(files -> files.serverEngines(context.certificates()));
        this.threads = new MultiThreadIoEventLoopGroup(
                Math.min(THREADS_MAX, (Runtime.getRuntime().availableProcessors() + 1) / 2),
                new DefaultThreadFactory("kv-resp", true),
                Epoll.isAvailable() ? HalfClosureEpoll.newFactory() : NioIoHandler.newFactory());
        this.namespaces = new Namespaces(node, context.budget(), threads);
        this.sockets = context.budget().addPort();
        try {
            this.address = open(context.address(), namespaces::serve).address();
        } catch (RuntimeException e) {
            namespaces.stop();
            threads.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw e;
        }
        threads.scheduleWithFixedDelay(() -> channels().forEach(OpenChannels::checkIdle), 1, 1, TimeUnit.SECONDS);
        threads.scheduleWithFixedDelay(namespaces.first()::evictStalled, 1, 1, TimeUnit.SECONDS);
    }

    private ListeningPort open(String at, Consumer<Channel> serving) {
        ListeningPort port = new ListeningPort(at, threads, sockets, channel -> accept(channel, serving));
        ports.add(port);
        return port;
    }

    private void accept(Channel channel, Consumer<Channel> serving) {
        tls.ifPresent(engines -> channel.pipeline().addLast(new SslHandler(engines.get())));
        if (!AcceptedConnections.permit(channel).admit()) {
            namespaces.first().refuse(channel);
        } else if (tls.isPresent()) {
            channel.pipeline().addLast(new CertificateWait(() -> serving.accept(channel)));
        } else {
            serving.accept(channel);
        }
    }

    private List<OpenChannels> channels() {
        return Stream.concat(ports.stream().map(ListeningPort::accepted), Stream.of(namespaces.tunnels()))
                .toList();
    }

    @Override
    public NamespaceFrontEnd add(String namespace, FrontEndContext context) {
        return namespaces.add(namespace, context, address);
    }

    @Override
    public Port listen(String namespace, String at) {
        ListeningPort port = open(at, namespaces.ownPort(namespace));
        return new Port() {
            @Override
            public String address() {
                return port.address();
            }

            @Override
            public void close() {
                port.stopListening();
                port.accepted().beginDrain();
                port.accepted().awaitClosed(new Grace());
                port.accepted().close();
                ports.remove(port);
            }
        };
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
        return OptionalInt.of(namespaces.first().server().clients().size());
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
            Grace grace = new Grace();
            channels().forEach(OpenChannels::beginDrain);
            channels().forEach(each -> each.awaitClosed(grace));
            namespaces.awaitWaiters(grace);
            stopThreads();
        }
    }

    private boolean stopListening() {
        if (threads.isShuttingDown()) {
            return false;
        }
        ports.forEach(ListeningPort::stopListening);
        return true;
    }

    private void stopThreads() {
        namespaces.stop();
        channels().forEach(OpenChannels::close);
        threads.shutdownGracefully(0, CLOSE_SECONDS, TimeUnit.SECONDS)
                .awaitUninterruptibly(2 * CLOSE_SECONDS, TimeUnit.SECONDS);
    }
}
