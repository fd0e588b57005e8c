package io.quorate.transport.grpc;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.quorate.api.Channel;
import io.quorate.api.HostPort;
import io.quorate.transport.grpc.v1.Beat;
import io.quorate.transport.net.NetSettings;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Opens gRPC channels to one peer, each to one of its IP addresses, on one event loop. */
final class PeerChannels {

    private static final int BEAT_BYTES_MAX = 1_024;

    /** The shortest interval between HTTP/2 keep-alive pings that gRPC accepts. */
    private static final long HTTP_KEEPALIVE_MIN_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final String authority;
    private final GrpcContext context;
    private final EventLoop loop;

    /** @throws URISyntaxException if the host contains characters that are illegal in a name */
    PeerChannels(HostPort peer, GrpcContext context, EventLoop loop) throws URISyntaxException {
        this.authority = authority(peer);
        this.context = context;
        this.loop = loop;
    }

    /**
     * What TLS checks the certificate against: {@code host:port}, or only the host if gRPC could not split the two, as
     * with {@code my_db}.
     *
     * @throws URISyntaxException if the host contains characters that are illegal in a name
     */
    static String authority(HostPort address) throws URISyntaxException {
        return new URI("//" + address).getHost() == null ? address.host() : address.toString();
    }

    /** Connects a channel, up to the end of TLS and of the preface of HTTP/2. */
    CompletableFuture<ManagedChannel> connect(InetSocketAddress address) {
        ManagedChannel channel = build(address);
        CompletableFuture<ManagedChannel> connected = new CompletableFuture<>();
        connected.exceptionally(failure -> channel.shutdownNow());
        channel.notifyWhenStateChanged(ConnectivityState.IDLE, () -> follow(channel, connected));
        channel.getState(true);
        return connected;
    }

    private void follow(ManagedChannel channel, CompletableFuture<ManagedChannel> connected) {
        switch (channel.getState(false)) {
            case CONNECTING ->
                channel.notifyWhenStateChanged(ConnectivityState.CONNECTING, () -> follow(channel, connected));
            case TRANSIENT_FAILURE, SHUTDOWN -> fail(channel, connected);
            // An idle channel was ready, and has been closed. Its call finds out why.
            case READY, IDLE -> connected.complete(channel);
        }
    }

    /** gRPC tells the reason for a failed connection only to a call, which it ends at once. */
    private static void fail(ManagedChannel channel, CompletableFuture<ManagedChannel> connected) {
        if (connected.isDone()) {
            return;
        }
        channel.newCall(Wire.sending(Channel.MESSAGES), CallOptions.DEFAULT)
                .start(
                        new ClientCall.Listener<Beat>() {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                connected.completeExceptionally(status.asException());
                            }
                        },
                        new Metadata());
    }

    private ManagedChannel build(InetSocketAddress address) {
        NetSettings settings = context.settings();
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(withoutName(address))
                .overrideAuthority(authority)
                .eventLoopGroup(loop)
                .channelType(GrpcThreads.channelType())
                // A node that starts on this machine may need the connection's local port.
                .withOption(ChannelOption.SO_REUSEADDR, true)
                // The race has the timeout.
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, 0)
                .executor(loop)
                .offloadExecutor(context.threads().workers())
                .keepAliveTime(Math.max(settings.keepaliveNanos(), HTTP_KEEPALIVE_MIN_NANOS), TimeUnit.NANOSECONDS)
                .keepAliveTimeout(settings.keepaliveTimeoutNanos(), TimeUnit.NANOSECONDS)
                .keepAliveWithoutCalls(true)
                .maxInboundMessageSize(BEAT_BYTES_MAX)
                .maxInboundMetadataSize(Wire.METADATA_BYTES_MAX)
                .compressorRegistry(Zstd.compressors())
                .proxyDetector(target -> null)
                .disableServiceConfigLookUp()
                .disableRetry();
        Tls tls = context.tls();
        return (tls == null ? builder.usePlaintext() : builder.sslContext(tls.client())).build();
    }

    /** gRPC refuses an address that remembers a name such as {@code my_db}. */
    private static InetSocketAddress withoutName(InetSocketAddress address) {
        byte[] bytes = address.getAddress().getAddress();
        try {
            return new InetSocketAddress(
                    address.getAddress() instanceof Inet6Address six && six.getScopeId() != 0
                            ? Inet6Address.getByAddress(null, bytes, six.getScopeId())
                            : InetAddress.getByAddress(bytes),
                    address.getPort());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an IP address of " + bytes.length + " bytes", e);
        }
    }
}
