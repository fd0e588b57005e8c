package io.quorate.admin.port;

import com.google.common.base.Throwables;
import io.grpc.HandlerRegistry;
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
import io.quorate.api.support.OpenParts;
import io.quorate.api.support.ThreadSet;
import io.quorate.api.support.TlsVersions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** The gRPC server of an admin port, with its TLS and its limits. */
final class PortServer implements AutoCloseable {

    private static final int REQUEST_BYTES_MAX = 1 << 20;
    private static final int CALLS_PER_CONNECTION_MAX = 64;
    private static final int CALL_THREADS = 2;

    /** A connection may cancel {@link #CALLS_PER_CONNECTION_MAX} calls a second, over this time. */
    private static final int CANCEL_WINDOW_SECONDS = 10;

    private static final long HANDSHAKE_SECONDS = 10;
    private static final long IDLE_SECONDS = 300;

    /** How long a caller may be silent before the server checks that it is still there. */
    private static final long KEEPALIVE_SECONDS = 60;

    /** How often a caller may send a keepalive ping; more frequent pings close its connection. */
    private static final long PING_SECONDS_MIN = 5;

    private static final long CLOSE_SECONDS_MAX = 10;

    private final ThreadSet threads = new ThreadSet();
    private final EventLoopGroup network;
    private final ExecutorService calls;
    private final PortConnections connections;
    private final Server server;

    /**
     * Starts to listen.
     *
     * @throws ConsensusException with {@link ConsensusError.Invalid} if it cannot
     */
    PortServer(
            PortSettings settings,
            Optional<SSLContext> tls,
            HandlerRegistry methods,
            PortConnections connections) {
        this.connections = connections;
        HostPort address = settings.address();
        InetSocketAddress socket = new InetSocketAddress(address.host(), address.port());
        if (socket.isUnresolved()) {
            throw cannotListen(
                    "the admin port",
                    address.toString(),
                    new UnknownHostException("the host is not known"));
        }
        ServerCredentials credentials =
                tls.map(context -> credentials(context, settings))
                        .orElseGet(InsecureServerCredentials::create);
        network = eventLoop();
        calls = Executors.newFixedThreadPool(CALL_THREADS, threads.factory("admin-calls"));
        server =
                NettyServerBuilder.forAddress(socket, credentials)
                        .bossEventLoopGroup(network)
                        .workerEventLoopGroup(network)
                        .channelFactory(connections::newListener)
                        .executor(calls)
                        .fallbackHandlerRegistry(methods)
                        .maxInboundMessageSize(REQUEST_BYTES_MAX)
                        .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
                        .maxRstFramesPerWindow(
                                CALLS_PER_CONNECTION_MAX * CANCEL_WINDOW_SECONDS,
                                CANCEL_WINDOW_SECONDS)
                        .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                        .maxConnectionIdle(IDLE_SECONDS, TimeUnit.SECONDS)
                        .keepAliveTime(KEEPALIVE_SECONDS, TimeUnit.SECONDS)
                        .permitKeepAliveTime(PING_SECONDS_MIN, TimeUnit.SECONDS)
                        .build();
        try {
            server.start();
        } catch (IOException e) {
            close();
            throw cannotListen("the admin port", address.toString(), e);
        }
    }

    // Netty 4.1, which an application may bring, lacks the replacement.
    @SuppressWarnings("deprecation")
    private EventLoopGroup eventLoop() {
        return new NioEventLoopGroup(1, threads.factory("admin-network"));
    }

    static ConsensusException cannotListen(String what, String address, IOException failure) {
        String why = Throwables.getRootCause(failure).getMessage();
        return new ConsensusException(
                new ConsensusError.Invalid(
                        "%s cannot listen on %s: %s; choose another address"
                                .formatted(what, address, why)),
                failure);
    }

    private static ServerCredentials credentials(SSLContext context, PortSettings settings) {
        ClientAuth asked = settings.needsCertificates() ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL;
        return NettySslContextServerCredentials.create(
                new JdkSslContext(
                        context,
                        /* isClient= */ false,
                        /* ciphers= */ null,
                        IdentityCipherSuiteFilter.INSTANCE,
                        new ApplicationProtocolConfig(
                                ApplicationProtocolConfig.Protocol.ALPN,
                                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                                ApplicationProtocolNames.HTTP_2),
                        settings.tls().flatMap(TlsFiles::trust).isPresent()
                                ? asked
                                : ClientAuth.NONE,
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
            server.awaitTermination(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void stopThreads() {
        network.shutdownGracefully(0, CLOSE_SECONDS_MAX, TimeUnit.SECONDS)
                .awaitUninterruptibly(CLOSE_SECONDS_MAX, TimeUnit.SECONDS);
        calls.shutdown();
        threads.awaitExit(Duration.ofSeconds(CLOSE_SECONDS_MAX));
    }
}
