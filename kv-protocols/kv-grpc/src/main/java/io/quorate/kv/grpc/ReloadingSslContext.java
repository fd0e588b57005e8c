package io.quorate.kv.grpc;

import io.grpc.netty.GrpcSslContexts;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.quorate.admin.wire.TlsContent;
import io.quorate.kv.protocol.FrontEndContext.ClientCertificates;
import io.quorate.kv.protocol.KvTls;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;

/** A TLS context for gRPC that creates each {@code SSLEngine} from the newest {@link TlsContent}. */
final class ReloadingSslContext extends SslContext {

    private final Supplier<TlsContent> source;
    private final Function<TlsContent, SslContextBuilder> builder;
    private TlsContent loaded;
    private volatile SslContext context;

    private ReloadingSslContext(KvTls tls, Function<TlsContent, SslContextBuilder> builder) {
        this.source = tls.contents();
        this.builder = builder;
        this.loaded = source.get();
        this.context = build(builder, loaded);
    }

    /**
     * The TLS context of a node's server. It asks for a client certificate only if trusted certificate authorities are
     * configured.
     */
    static SslContext forServer(KvTls tls, ClientCertificates certificates) {
        return new ReloadingSslContext(tls, server(tls, certificates));
    }

    /**
     * Like {@link #forServer}, for a port that also serves HTTP/1.1. ALPN prefers HTTP/1.1: gRPC clients offer only
     * HTTP/2 and still get it, while other clients offer both and get HTTP/1.1.
     */
    static SslContext forSharedPort(KvTls tls, ClientCertificates certificates) {
        ApplicationProtocolConfig protocols = new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                ApplicationProtocolNames.HTTP_1_1,
                ApplicationProtocolNames.HTTP_2);
        return new ReloadingSslContext(
                tls, server(tls, certificates).andThen(server -> server.applicationProtocolConfig(protocols)));
    }

    private static Function<TlsContent, SslContextBuilder> server(KvTls tls, ClientCertificates certificates) {
        ClientAuth asked = certificates == ClientCertificates.REQUIRED ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL;
        return files -> {
            SslContextBuilder server = GrpcSslContexts.configure(SslContextBuilder.forServer(files.keyManagers()[0]));
            return tls.trust().isPresent()
                    ? server.trustManager(files.trustManagers()[0]).clientAuth(asked)
                    : server;
        };
    }

    static SslContext forClient(KvTls tls) {
        return new ReloadingSslContext(tls, files -> {
            SslContextBuilder client = GrpcSslContexts.forClient().trustManager(files.trustManagers()[0]);
            KeyManager[] keys = files.keyManagers();
            return keys.length == 0 ? client : client.keyManager(keys[0]);
        });
    }

    private static SslContext build(Function<TlsContent, SslContextBuilder> builder, TlsContent files) {
        try {
            return builder.apply(files).build();
        } catch (SSLException e) {
            throw new IllegalArgumentException("TLS cannot be set up: " + e, e);
        }
    }

    private synchronized SslContext newest() {
        TlsContent files = source.get();
        if (!files.equals(loaded)) {
            context = build(builder, files);
            loaded = files;
        }
        return context;
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return newest().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
        return newest().newEngine(allocator, host, port);
    }

    @Override
    public boolean isClient() {
        return context.isClient();
    }

    @Override
    public List<String> cipherSuites() {
        return context.cipherSuites();
    }

    // The type is deprecated, but every context must return one.
    @SuppressWarnings("deprecation")
    @Override
    public io.netty.handler.ssl.ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return context.applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return context.sessionContext();
    }
}
