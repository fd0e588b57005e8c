package io.quorate.api;

import java.util.List;
import java.util.Optional;

/**
 * The state of the TLS files of a port.
 *
 * @param certificates the certificates and authorities in use
 * @param problem why the changed files could not be loaded; empty if the current files are in use
 * @param isOn whether every connection uses TLS
 */
public record TlsStatus(List<CertificateValidity> certificates, Optional<String> problem, boolean isOn) {

    /** The state of a port without TLS. */
    public static final TlsStatus NONE = new TlsStatus(List.of(), Optional.empty());

    public TlsStatus {
        certificates = List.copyOf(certificates);
    }

    /** The state of one port, which uses TLS if it has certificates. */
    public TlsStatus(List<CertificateValidity> certificates, Optional<String> problem) {
        this(certificates, problem, !certificates.isEmpty());
    }
}
