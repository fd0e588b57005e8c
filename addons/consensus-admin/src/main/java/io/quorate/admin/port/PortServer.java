package io.quorate.admin.port;

import com.google.common.base.Throwables;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.NettySslContextServerCredentials;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.quorate.admin.wire.TlsFiles;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.HostPort;
import io.quorate.runtime.replica.AdminPortProvider;
import io.quorate.support.OpenParts;
import io.quorate.support.ThreadSet;
import io.quorate.support.net.ConnectionLog;
import io.quorate.support.tls.TlsVersions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC server of a port, with its TLS and its limits. It has one event loop. */
final class PortServer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(PortServer.class);

    static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    /** Over this time, a connection may cancel as many calls a second as it may have open. */
    private static final int CANCEL_WINDOW_SECONDS = 10;

    private static final long HANDSHAKE_SECONDS = 10;
    private static final long IDLE_SECONDS = 300;

    /** How long a caller may be silent before the server checks that it is still there. */
    private static final long KEEPALIVE_SECONDS = 60;

    /** How often a caller may send a keepalive ping; more frequent pings close its connection. */
    private static final long PING_SECONDS_MIN = 5;

    private final ThreadSet threads = new ThreadSet();
    private final EventLoopGroup network;

    private final PortConnections connections;
    private final Server server;

    /**
     * Starts to listen.
     *
     * @param methods adds the methods, with their executor and their size limit; it gets the loop
     * @throws ConsensusException with {@link ConsensusError.Invalid} if it cannot
     */
    PortServer(
            PortSettings settings,
            Optional<SSLContext> tls,
            PortConnections connections,
            int callsPerConnectionMax,
            BiConsumer<NettyServerBuilder, EventLoopGroup> methods) {
        this.connections = connections;
        HostPort address = settings.address();
        InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
        if (socket.isUnresolved()) {
            throw cannotListen(settings.name(), address.toString(), new UnknownHostException("the host is not known"));
        }
        ServerCredentials credentials =
                tls.map(context -> credentials(context, settings)).orElseGet(InsecureServerCredentials::create);
        network = eventLoop(settings.kind());
        NettyServerBuilder builder = NettyServerBuilder.forAddress(socket, credentials)
                .bossEventLoopGroup(network)
                .workerEventLoopGroup(network)
                .channelFactory(connections::newListener)
                .maxConcurrentCallsPerConnection(callsPerConnectionMax)
                .maxRstFramesPerWindow(callsPerConnectionMax * CANCEL_WINDOW_SECONDS, CANCEL_WINDOW_SECONDS)
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .maxConnectionIdle(IDLE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveTime(PING_SECONDS_MIN, TimeUnit.SECONDS);
        methods.accept(builder, network);
        server = builder.build();
        try {
            server.start();
        } catch (IOException e) {
            close();
            throw cannotListen(settings.name(), address.toString(), e);
        }
        LOG.info("node {} has opened its {} port at {}", settings.plan().self(), settings.kind(), address);
        if (settings.exposesTokens()) {
            LOG.warn("{} has users but no tls_certificate, so tokens can be read in transit", settings.name());
        }
    }

    // Netty 4.1, which an application may bring, lacks the replacement.
    @SuppressWarnings("deprecation")
    private EventLoopGroup eventLoop(String kind) {
        String name = kind.equals(AdminPortProvider.ADMIN) ? "admin-network" : "client-network";
        return new NioEventLoopGroup(
                1, ConnectionLog.limitOn(threads.factory(name), NettyServerBuilder.class.getPackageName()));
    }

    static ConsensusException cannotListen(String what, String address, IOException failure) {
        String why = Throwables.getRootCause(failure).getMessage();
        return new ConsensusException(
                new ConsensusError.Invalid(
                        "%s cannot listen on %s: %s; choose another address".formatted(what, address, why)),
                failure);
    }

    private static ServerCredentials credentials(SSLContext context, PortSettings settings) {
        ClientAuth asked = settings.needsCertificates() ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL;
        return NettySslContextServerCredentials.create(new JdkSslContext(
                context,
                /* isClient= */ false,
                /* ciphers= */ null,
                IdentityCipherSuiteFilter.INSTANCE,
                new ApplicationProtocolConfig(
                        ApplicationProtocolConfig.Protocol.ALPN,
                        ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                        ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2),
                settings.tls().flatMap(TlsFiles::trust).isPresent() ? asked : ClientAuth.NONE,
                TlsVersions.names(),
                /* startTls= */ false));
    }

    /** Ends all calls, and returns when the address is free. */
    @Override
    public void close() {
        OpenParts.closeAll(this::stopServer, this::stopThreads);
    }

    private void stopServer() {
        // With TLS, gRPC logs a stack trace for each connection whose calls it has to cancel.
        network.execute(connections::closeAll);
        server.shutdownNow();
        try {
            server.awaitTermination(CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void stopThreads() {
        network.shutdownGracefully(0, CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);

        threads.awaitExit(CLOSE_TIMEOUT);
    }
}
