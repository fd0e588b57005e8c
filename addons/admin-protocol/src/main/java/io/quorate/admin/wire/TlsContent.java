package io.quorate.admin.wire;

import io.quorate.api.CertificateValidity;
import io.quorate.support.tls.PemFiles;
import io.quorate.support.tls.TlsKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/**
 * The content of {@link TlsFiles} at one moment. Each instance has its own TLS context, so no session is resumed across
 * a change of the files. Thread-safe.
 */
public final class TlsContent {

    /** The extended key usages {@code clientAuth} and {@code anyExtendedKeyUsage}. */
    private static final List<String> CLIENT_USAGES = List.of("1.3.6.1.5.5.7.3.2", "2.5.29.37.0");

    private final List<X509Certificate> chain;
    private final KeyManager[] keyManagers;
    private final TrustManager[] trustManagers;
    private final List<CertificateValidity> certificates = new ArrayList<>();
    private @Nullable SSLContext context;

    /**
     * Reads the files.
     *
     * @throws IllegalArgumentException if one cannot be used; the message names it
     */
    public TlsContent(TlsFiles files) {
        chain = files.certificate().map(PemFiles::certificates).orElse(List.of());
        Optional<List<X509Certificate>> authorities = files.trust().map(PemFiles::certificates);
        try {
            keyManagers = chain.isEmpty()
                    ? new KeyManager[0]
                    : keyManagers(files.certificate().orElseThrow(), files.key().orElseThrow());
            trustManagers = trustManagers(authorities);
        } catch (GeneralSecurityException | IOException e) {
            throw setupFailed(e);
        }
        files.certificate().ifPresent(file -> certificates.addAll(CertificateValidity.ofChain(file, chain)));
        files.trust()
                .ifPresent(file -> certificates.addAll(
                        CertificateValidity.ofAuthorities(file, authorities.orElseThrow(), chain, Instant.now())));
    }

    private KeyManager[] keyManagers(Path certificate, Path key) throws GeneralSecurityException, IOException {
        return TlsKeys.managersOf(PemFiles.key(key, chain.get(0), certificate), chain);
    }

    private static TrustManager[] trustManagers(Optional<List<X509Certificate>> authorities)
            throws GeneralSecurityException, IOException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        if (authorities.isEmpty()) {
            factory.init((KeyStore) null);
            return factory.getTrustManagers();
        }
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (Certificate authority : authorities.get()) {
            store.setCertificateEntry("authority-" + store.size(), authority);
        }
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static IllegalArgumentException setupFailed(Exception why) {
        return new IllegalArgumentException("TLS cannot be set up: " + why, why);
    }

    /** This side's certificate, if it has one. */
    public Optional<X509Certificate> own() {
        return chain.stream().findFirst();
    }

    /** Whether this side's certificate has extended key usages, and {@code clientAuth} is not one. */
    public boolean lacksClientAuth() {
        try {
            List<String> usages = chain.isEmpty() ? null : chain.get(0).getExtendedKeyUsage();
            return usages != null && Collections.disjoint(usages, CLIENT_USAGES);
        } catch (CertificateParsingException e) {
            return true;
        }
    }

    /** The key managers for this side's certificate; empty without one. */
    public KeyManager[] keyManagers() {
        return keyManagers.clone();
    }

    /** The trust managers for the authorities to trust. */
    public TrustManager[] trustManagers() {
        return trustManagers.clone();
    }

    /** This side's certificates, and the authorities in use. Java's default authorities are not included. */
    public List<CertificateValidity> certificates() {
        return List.copyOf(certificates);
    }

    synchronized SSLContext context() {
        if (context == null) {
            try {
                SSLContext created = SSLContext.getInstance("TLS");
                created.init(keyManagers, trustManagers, null);
                context = created;
            } catch (GeneralSecurityException e) {
                throw setupFailed(e);
            }
        }
        return context;
    }
}
