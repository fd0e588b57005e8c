package io.quorate.admin.wire;

import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The owner of a certificate, by the names in it.
 *
 * @param subject the certificate's subject
 * @param uris the URIs among its subject alternative names
 */
public record CertificateOwner(X500Principal subject, List<String> uris) {

    private static final int URI = 6;

    public CertificateOwner {
        uris = List.copyOf(uris);
    }

    /** Reads the names from a certificate. */
    public static CertificateOwner of(X509Certificate certificate) {
        return new CertificateOwner(certificate.getSubjectX500Principal(), uris(certificate));
    }

    /** The names in the peer's certificate, if it presented one that was verified. */
    public static Optional<CertificateOwner> ofPeer(@Nullable SSLSession session) {
        if (session == null) {
            return Optional.empty();
        }
        try {
            Certificate[] chain = session.getPeerCertificates();
            return chain.length > 0 && chain[0] instanceof X509Certificate own
                    ? Optional.of(of(own))
                    : Optional.empty();
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
    }

    private static List<String> uris(X509Certificate certificate) {
        List<String> uris = new ArrayList<>();
        try {
            @Nullable Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            for (List<?> name : names == null ? List.<List<?>>of() : names) {
                if (name.size() > 1 && Integer.valueOf(URI).equals(name.get(0))) {
                    uris.add(String.valueOf(name.get(1)));
                }
            }
        } catch (CertificateParsingException e) {
            // Names that cannot be read count as none.
            uris.clear();
        }
        return uris;
    }
}
