package io.quorate.kv.protocol;

import io.quorate.api.HostPort;
import io.quorate.api.PemFiles;
import io.quorate.kv.protocol.FrontEndContext.ClientCertificates;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/**
 * The files for TLS between clients and nodes, and the one place that builds TLS contexts from
 * them. The files are in PEM or DER format, and are read when a front end or a client is created.
 *
 * <p>A node has a certificate that names its host. If it also has authorities to trust, clients
 * need certificates signed by them; otherwise it accepts any client. A client trusts the given
 * authorities, or else those that this Java trusts by default.
 *
 * @param certificate this side's certificate, followed by its intermediate authorities
 * @param key its private key, without a password
 * @param trust the authorities that sign the other side's certificates
 */
public record KvTls(Optional<Path> certificate, Optional<Path> key, Optional<Path> trust) {

    private static final char[] NO_PASSWORD = {};
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};

    /**
     * Checks that the certificate and the key are either both given or both absent.
     *
     * @throws IllegalArgumentException if there is a certificate without a key, or a key without
     *     one
     */
    public KvTls {
        if (certificate.isPresent() != key.isPresent()) {
            throw new IllegalArgumentException(
                    "a TLS certificate needs its key, and a key its certificate");
        }
    }

    /** TLS for a client that trusts these authorities and presents no certificate. */
    public static KvTls trusting(Path authorities) {
        return new KvTls(Optional.empty(), Optional.empty(), Optional.of(authorities));
    }

    /**
     * The names in this side's certificate, if there is one.
     *
     * @throws IllegalArgumentException if the file cannot be used; the message names it
     */
    public Optional<CertificateNames> names() {
        return certificate.map(file -> CertificateNames.of(PemFiles.certificates(file).get(0)));
    }

    /**
     * The key managers for this side's certificate; empty without one.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public KeyManager[] keyManagers() {
        if (certificate.isEmpty() || key.isEmpty()) {
            return new KeyManager[0];
        }
        List<X509Certificate> chain = PemFiles.certificates(certificate.get());
        PrivateKey secret = PemFiles.key(key.get(), chain.get(0), certificate.get());
        try {
            KeyStore store = empty();
            store.setKeyEntry("own", secret, NO_PASSWORD, chain.toArray(new Certificate[0]));
            KeyManagerFactory factory =
                    KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(store, NO_PASSWORD);
            return factory.getKeyManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw setupFailed(e);
        }
    }

    /**
     * The trust managers for the authorities to trust.
     *
     * @throws IllegalArgumentException if the file cannot be used; the message names it
     */
    public TrustManager[] trustManagers() {
        try {
            TrustManagerFactory factory =
                    TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            if (trust.isEmpty()) {
                factory.init((KeyStore) null);
                return factory.getTrustManagers();
            }
            KeyStore store = empty();
            for (Certificate authority : PemFiles.certificates(trust.get())) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            factory.init(store);
            return factory.getTrustManagers();
        } catch (GeneralSecurityException | IOException e) {
            throw setupFailed(e);
        }
    }

    /**
     * Creates a TLS context with this side's certificate, if it has one, and its trusted
     * authorities. Use {@link #serverEngines} or {@link #clientEngines} where an {@link SSLEngine}
     * is needed.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public SSLContext sslContext() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers(), trustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw setupFailed(e);
        }
    }

    /**
     * Reads the files, and returns a factory for the node's side of each connection. Clients are
     * asked for a certificate only if there are authorities to trust.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public Supplier<SSLEngine> serverEngines(ClientCertificates certificates) {
        SSLContext context = sslContext();
        return () -> {
            SSLEngine engine = context.createSSLEngine();
            engine.setUseClientMode(false);
            engine.setEnabledProtocols(PROTOCOLS);
            if (trust.isPresent() && certificates == ClientCertificates.REQUIRED) {
                engine.setNeedClientAuth(true);
            } else {
                engine.setWantClientAuth(trust.isPresent());
            }
            return engine;
        };
    }

    /**
     * Reads the files, and returns a factory for the client's side of each connection to a node.
     * The engines verify that the node's certificate names its host.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public Supplier<SSLEngine> clientEngines(HostPort node) {
        SSLContext context = sslContext();
        return () -> {
            SSLEngine engine = context.createSSLEngine(node.host(), node.port());
            engine.setUseClientMode(true);
            SSLParameters parameters = engine.getSSLParameters();
            parameters.setProtocols(PROTOCOLS);
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            engine.setSSLParameters(parameters);
            return engine;
        };
    }

    private static IllegalArgumentException setupFailed(Exception why) {
        return new IllegalArgumentException("TLS cannot be set up: " + why, why);
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
