package io.quorate.transport.thrift;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.ConsensusError;
import io.quorate.api.HostPort;
import io.quorate.support.tls.TlsKeys;
import io.quorate.support.tls.TlsVersions;
import io.quorate.transport.net.TlsFiles;
import io.quorate.transport.net.TlsMaterial;
import io.quorate.transport.net.TlsReload;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS. When the key or certificate files change, connections opened afterwards use the new ones.
 *
 * <p>The calling node checks that the peer's certificate names the host that it dialed, unless {@code tls_host_name} is
 * off. In the Quorate handshake that follows, each side checks that the other's certificate was issued for the node
 * that it claims to be.
 */
final class Tls {

    /** For ALPN. Without h2, gRPC hangs up before {@link GrpcPeer} can recognize it. */
    private static final String[] APPLICATION_PROTOCOLS = {"quorate-thrift", "h2"};

    private final boolean checksHostName;
    private final AtomicReference<@Nullable SSLContext> context = new AtomicReference<>();
    private final TlsReload reload;

    /**
     * Loads the key and certificate files.
     *
     * @param self the identity that the certificate must name
     * @param checksHostName whether a peer's certificate must name its host
     * @throws io.quorate.api.ConsensusException with {@link ConsensusError.Invalid} if the files cannot be used; the
     *     message names the file
     */
    Tls(TlsFiles files, CertificateIdentity self, boolean checksHostName) {
        this.checksHostName = checksHostName;
        this.reload = new TlsReload(files, self, material -> context.set(context(material)));
    }

    /** Layers the client side of TLS over a socket that is connected to {@code address}. */
    SSLSocket client(Socket connected, HostPort address) throws IOException {
        SSLSocket socket = layer(connected, address.host(), address.port());
        socket.setUseClientMode(true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(TlsVersions.names());
        parameters.setApplicationProtocols(APPLICATION_PROTOCOLS);
        if (checksHostName) {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        socket.setSSLParameters(parameters);
        return socket;
    }

    /** Layers the server side of TLS over an accepted socket. */
    SSLSocket server(Socket accepted) throws IOException {
        SSLSocket socket = layer(accepted, accepted.getInetAddress().getHostAddress(), accepted.getPort());
        socket.setUseClientMode(false);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(TlsVersions.names());
        parameters.setApplicationProtocols(APPLICATION_PROTOCOLS);
        parameters.setNeedClientAuth(true);
        socket.setSSLParameters(parameters);
        return socket;
    }

    private SSLSocket layer(Socket raw, String host, int port) throws IOException {
        return (SSLSocket)
                Objects.requireNonNull(context.get()).getSocketFactory().createSocket(raw, host, port, true);
    }

    TlsReload reload() {
        return reload;
    }

    void reloadIfChanged() {
        reload.reloadIfChanged();
    }

    private static SSLContext context(TlsMaterial material) throws GeneralSecurityException, IOException {
        SSLContext created = SSLContext.getInstance("TLS");
        created.init(
                TlsKeys.managersOf(material.key(), material.chain()),
                new TrustManager[] {material.trustManager()},
                null);
        return created;
    }
}
