package io.quorate.transport.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.util.AdvancedTlsX509KeyManager;
import io.grpc.util.AdvancedTlsX509TrustManager;
import io.grpc.util.AdvancedTlsX509TrustManager.Verification;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.quorate.api.CertificateIdentity;
import io.quorate.api.ConsensusError;
import io.quorate.support.tls.TlsVersions;
import io.quorate.transport.net.TlsFiles;
import io.quorate.transport.net.TlsMaterial;
import io.quorate.transport.net.TlsReload;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS. Connections that are opened after a change of the certificate, key or trust file use the new files.
 *
 * <p>The connecting side checks that the peer's certificate names the host that it dialed, unless {@code tls_host_name}
 * is off. In the Quorate handshake that follows, each side checks that the other's certificate was issued for the node
 * that it claims to be.
 */
final class Tls {

    private final AdvancedTlsX509KeyManager keys = new AdvancedTlsX509KeyManager();
    private final AdvancedTlsX509TrustManager trust;
    private final SslContext server;

    /**
     * The TLS context for outgoing connections. It is recreated when the files change, so that no older TLS session is
     * resumed.
     */
    private final AtomicReference<@Nullable SslContext> client = new AtomicReference<>();

    private final AtomicReference<@Nullable X509TrustManager> currentTrust = new AtomicReference<>();
    private final TlsReload reload;
    private final AtomicBoolean isReloading = new AtomicBoolean();

    /**
     * Loads the files.
     *
     * @param self the identity that the certificate must name
     * @param checksHostName whether a called peer's certificate must name its host
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if they cannot be used; the message
     *     names the file
     */
    Tls(TlsFiles files, CertificateIdentity self, boolean checksHostName) {
        try {
            this.trust = AdvancedTlsX509TrustManager.newBuilder()
                    .setVerification(
                            checksHostName
                                    ? Verification.CERTIFICATE_AND_HOST_NAME_VERIFICATION
                                    : Verification.CERTIFICATE_ONLY_VERIFICATION)
                    .build();
            this.reload = new TlsReload(files, self, this::install);
            this.server = GrpcSslContexts.configure(SslContextBuilder.forServer(keys))
                    .trustManager(trust)
                    .clientAuth(ClientAuth.REQUIRE)
                    .protocols(TlsVersions.names())
                    .build();
        } catch (SSLException | GeneralSecurityException e) {
            throw new ConsensusError.Invalid("TLS cannot be set up: " + e.getMessage()).asException();
        }
    }

    private void install(TlsMaterial material) throws GeneralSecurityException, IOException {
        currentTrust.set(material.trustManager());
        trust.updateTrustCredentials(material.authorities().toArray(new X509Certificate[0]));
        keys.updateIdentityCredentials(material.chain().toArray(new X509Certificate[0]), material.key());
        client.set(GrpcSslContexts.configure(SslContextBuilder.forClient())
                .keyManager(keys)
                .trustManager(trust)
                .protocols(TlsVersions.names())
                .build());
    }

    SslContext server() {
        return server;
    }

    SslContext client() {
        return Objects.requireNonNull(client.get());
    }

    TlsReload reload() {
        return reload;
    }

    /** Has a thread that may block check the files, unless an earlier check still runs. */
    void reloadOn(Executor workers) {
        if (isReloading.compareAndSet(false, true)) {
            workers.execute(() -> {
                try {
                    reload.reloadIfChanged();
                } finally {
                    isReloading.set(false);
                }
            });
        }
    }

    /**
     * The identity in the certificate of the other end of a connection; empty if that certificate is no longer trusted.
     * Trust is checked again here, after the handshake, because a new connection may resume a TLS session from before
     * the certificate files were last reloaded.
     */
    Optional<CertificateIdentity> peer(Attributes connection) {
        SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        return session == null || !isTrusted(session) ? Optional.empty() : TlsReload.peer(session);
    }

    private boolean isTrusted(SSLSession session) {
        try {
            Certificate[] chain = session.getPeerCertificates();
            X509Certificate[] certificates = Arrays.copyOf(chain, chain.length, X509Certificate[].class);
            Objects.requireNonNull(currentTrust.get())
                    .checkClientTrusted(
                            certificates, certificates[0].getPublicKey().getAlgorithm());
            return true;
        } catch (SSLPeerUnverifiedException | CertificateException | ArrayStoreException e) {
            return false;
        }
    }
}
