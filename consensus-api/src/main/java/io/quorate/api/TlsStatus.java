package io.quorate.api;

import java.util.List;
import java.util.Optional;

/**
 * The state of the TLS files of a port.
 *
 * @param certificates the certificates and authorities in use
 * @param problem why the files have changed and are not in use; empty if they are
 */
public record TlsStatus(List<CertificateValidity> certificates, Optional<String> problem) {

    /** The state of a port without TLS. */
    public static final TlsStatus NONE = new TlsStatus(List.of(), Optional.empty());

    public TlsStatus {
        certificates = List.copyOf(certificates);
    }
}
