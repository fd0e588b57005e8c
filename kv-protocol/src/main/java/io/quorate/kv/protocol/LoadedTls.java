package io.quorate.kv.protocol;

import io.quorate.admin.wire.TlsContent;
import io.quorate.api.CertificateValidity;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

/**
 * The content of the files of a {@link KvTls} at one moment. Each instance has its own TLS context,
 * so no session is resumed across a change of the files. Thread-safe.
 */
public final class LoadedTls {

    private final TlsContent content;

    LoadedTls(TlsContent content) {
        this.content = content;
    }

    TlsContent content() {
        return content;
    }

    /**
     * Whether this side's certificate has extended key usages, and {@code clientAuth} is not one.
     */
    public boolean lacksClientAuth() {
        return content.lacksClientAuth();
    }

    /** The key managers for this side's certificate; empty without one. */
    public KeyManager[] keyManagers() {
        return content.keyManagers();
    }

    /** The trust managers for the authorities to trust. */
    public TrustManager[] trustManagers() {
        return content.trustManagers();
    }

    /**
     * This side's certificates, and the authorities in use. Java's default authorities are not
     * included.
     */
    public List<CertificateValidity> certificates() {
        return content.certificates();
    }
}
