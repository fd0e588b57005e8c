package io.quorate.kv.protocol;

import io.quorate.admin.wire.CertificateOwner;
import io.quorate.admin.wire.TlsContent;
import io.quorate.admin.wire.TlsFiles;
import io.quorate.api.HostPort;
import io.quorate.kv.protocol.FrontEndContext.ClientCertificates;
import io.quorate.support.Reloadable;
import io.quorate.support.tls.PemFiles;
import io.quorate.support.tls.TlsVersions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;

/**
 * The files for TLS between clients and nodes. The files are in PEM or DER format, and are read when a front end or a
 * client is created. If they change, later connections use the new ones: see {@link #contents}.
 *
 * <p>A node has a certificate that names its host. If it also has authorities to trust, clients need certificates
 * signed by them; otherwise it accepts any client. A client trusts the given authorities, or else those that this Java
 * trusts by default.
 *
 * @param certificate this side's certificate, followed by its intermediate authorities
 * @param key its private key, without a password
 * @param trust the authorities that sign the other side's certificates
 * @param source supplies the content of the files in place of reading them; empty to read them
 */
public record KvTls(
        Optional<Path> certificate, Optional<Path> key, Optional<Path> trust, Optional<Supplier<TlsContent>> source) {

    /**
     * Checks that the certificate and the key are either both given or both absent.
     *
     * @throws IllegalArgumentException if there is a certificate without a key, or a key without one
     */
    public KvTls {
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException("a TLS certificate needs its key, and a key its certificate");
        }
    }

    /** TLS from these files. */
    public KvTls(Optional<Path> certificate, Optional<Path> key, Optional<Path> trust) {
        this(certificate, key, trust, Optional.empty());
    }

    /** TLS for a client that trusts these authorities and presents no certificate. */
    public static KvTls trusting(Path authorities) {
        return new KvTls(Optional.empty(), Optional.empty(), Optional.of(authorities));
    }

    /**
     * Returns a copy that gets the certificate, the key and the trusted authorities from {@code loaded} instead of
     * reading their files.
     */
    public KvTls from(Supplier<TlsContent> loaded) {
        return new KvTls(certificate, key, trust, Optional.of(loaded));
    }

    /**
     * Reads the files into a value that the caller can reload. A reload accepts a new certificate only if it is valid.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public Reloadable<TlsContent> load() {
        return files().load();
    }

    private TlsFiles files() {
        return new TlsFiles(certificate, key, trust);
    }

    /**
     * Returns a supplier of the TLS material for each new connection. That is the {@link #source} if there is one.
     * Otherwise the supplier reloads the files, and keeps their previous content while they cannot be used.
     *
     * @throws IllegalArgumentException if a file cannot be used now; the message names it
     */
    public Supplier<TlsContent> contents() {
        if (source.isPresent()) {
            return source.get();
        }
        Reloadable<TlsContent> files = load();
        return () -> {
            files.reload();
            return files.get();
        };
    }

    private TlsContent current() {
        return source.map(Supplier::get).orElseGet(() -> new TlsContent(files()));
    }

    /**
     * The names in this side's certificate, if there is one.
     *
     * @throws IllegalArgumentException if the file cannot be used; the message names it
     */
    public Optional<CertificateOwner> names() {
        return source.map(loaded -> loaded.get().own())
                .orElseGet(() ->
                        certificate.map(file -> PemFiles.certificates(file).get(0)))
                .map(CertificateOwner::of);
    }

    /**
     * The key managers for this side's certificate; empty without one.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public KeyManager[] keyManagers() {
        return certificate.isEmpty() ? new KeyManager[0] : current().keyManagers();
    }

    /**
     * The trust managers for the authorities to trust.
     *
     * @throws IllegalArgumentException if the file cannot be used; the message names it
     */
    public TrustManager[] trustManagers() {
        return new KvTls(Optional.empty(), Optional.empty(), trust, source)
                .current()
                .trustManagers();
    }

    /**
     * Creates a TLS context with this side's certificate, if it has one, and its trusted authorities. Use
     * {@link #serverEngines} or {@link #clientEngines} where an {@link SSLEngine} is needed.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public SSLContext sslContext() {
        return TlsFiles.sslContext(contents());
    }

    /**
     * Reads the files, and returns a factory for the node's side of each connection. Clients are asked for a
     * certificate only if there are authorities to trust.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public Supplier<SSLEngine> serverEngines(ClientCertificates certificates) {
        return files().serverEngines(sslContext(), certificates == ClientCertificates.REQUIRED);
    }

    /**
     * Reads the files, and returns a factory for the client's side of each connection to a node. The engines verify
     * that the node's certificate names its host.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public Supplier<SSLEngine> clientEngines(HostPort node) {
        SSLContext context = sslContext();
        return () -> {
            SSLEngine engine = context.createSSLEngine(node.host(), node.port());
            engine.setUseClientMode(true);
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setProtocols(TlsVersions.names());
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
            return engine;
        };
    }
}
