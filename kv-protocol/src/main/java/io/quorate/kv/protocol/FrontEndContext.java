package io.quorate.kv.protocol;

import io.quorate.api.HostPort;
import java.util.Optional;

/**
 * The settings of a front end, and the service behind it.
 *
 * @param address where it listens, {@code host:port}; port 0 for any that is free
 * @param tls the files of TLS; absent for none
 * @param certificates whether clients must present certificates, if {@code tls} has authorities to
 *     trust
 * @param messageBytesMax the largest request
 * @param admission chooses the service that handles each call
 * @param administers whether the calls of {@link KvMethod#administration} are served too
 * @param node for a front end whose requests are not those of {@link KvMethod}; a server always
 *     gives it
 */
public record FrontEndContext(
        String address,
        Optional<KvTls> tls,
        ClientCertificates certificates,
        int messageBytesMax,
        KvAdmission admission,
        boolean administers,
        Optional<KvNode> node) {

    /** Whether clients show certificates. */
    public enum ClientCertificates {
        /** Clients without one are refused. */
        REQUIRED,
        /** Clients may connect without a certificate; an untrusted one is still refused. */
        OPTIONAL
    }

    /** Without a node. */
    public FrontEndContext(
            String address,
            Optional<KvTls> tls,
            ClientCertificates certificates,
            int messageBytesMax,
            KvAdmission admission,
            boolean administers) {
        this(address, tls, certificates, messageBytesMax, admission, administers, Optional.empty());
    }

    /** Without TLS and administration, and with one service for all callers. */
    public FrontEndContext(String address, int messageBytesMax, KvService service) {
        this(
                address,
                Optional.empty(),
                ClientCertificates.REQUIRED,
                messageBytesMax,
                (caller, method) -> service,
                false);
    }

    /** The address in its parts. */
    public HostPort listen() {
        return KvProtocol.endpoint(address);
    }

    /** The part of the address before the port; an IPv6 one without brackets. */
    public String host() {
        return listen().host();
    }

    public int port() {
        return listen().port();
    }

    /** The exception for {@link KvFrontEndProvider#serve} if the address cannot be bound. */
    public IllegalStateException bindFailure(Throwable cause) {
        return new IllegalStateException(
                "cannot serve clients at " + address + ": " + cause.getMessage(), cause);
    }
}
