package io.quorate.kv.protocol;

import io.quorate.admin.wire.CertificateOwner;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The names in a certificate, which identify its owner.
 *
 * @param subject the certificate's subject
 * @param uris the URIs among its subject alternative names
 */
public record CertificateNames(X500Principal subject, List<String> uris) {

    public CertificateNames {
        uris = List.copyOf(uris);
    }

    /** Reads the names from a certificate. */
    public static CertificateNames of(X509Certificate certificate) {
        return namesOf(CertificateOwner.of(certificate));
    }

    /** The names in the peer's certificate, if it presented one that was verified. */
    public static Optional<CertificateNames> ofPeer(@Nullable SSLSession session) {
        return CertificateOwner.ofPeer(session).map(CertificateNames::namesOf);
    }

    private static CertificateNames namesOf(CertificateOwner owner) {
        return new CertificateNames(owner.subject(), owner.uris());
    }
}
