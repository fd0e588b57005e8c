package io.quorate.kv.protocol;

import io.quorate.api.HostPort;
import java.util.Optional;

/**
 * The settings of a front end, and the service behind it.
 *
 * @param address the listen address, {@code host:port}; port 0 picks a free port
 * @param tls the TLS files; empty for plain text
 * @param certificates whether clients must present a certificate; applies only if {@code tls} has trusted authorities
 * @param messageBytesMax the maximum size of a request
 * @param admission chooses the service that handles each call
 * @param administers whether the calls of {@link KvMethod#administration} are served too
 * @param node access to the node, for a front end with its own commands instead of {@link KvMethod}s; a server always
 *     provides it
 * @param budget the connections and memory that this front end shares with the others of its node
 */
public record FrontEndContext(
        String address,
        Optional<KvTls> tls,
        ClientCertificates certificates,
        int messageBytesMax,
        KvAdmission admission,
        boolean administers,
        Optional<KvNode> node,
        ClientBudget budget) {

    /** Whether clients must present a certificate. */
    public enum ClientCertificates {
        /** Clients without a certificate are refused. */
        REQUIRED,
        /** Clients may connect without a certificate; an untrusted one is still refused. */
        OPTIONAL
    }

    /** Creates a context that has no TLS, serves no administrative calls, and uses one service for all callers. */
    public FrontEndContext(String address, int messageBytesMax, KvService service) {
        this(
                address,
                Optional.empty(),
                ClientCertificates.REQUIRED,
                messageBytesMax,
                (caller, method) -> service,
                false,
                Optional.empty(),
                ClientBudget.of(FrontEndLimits.DEFAULT));
    }

    /** The parsed listen address. */
    public HostPort listen() {
        return KvProtocol.endpoint(address);
    }

    /** The host of the listen address; an IPv6 address has no brackets. */
    public String host() {
        return listen().host();
    }

    public int port() {
        return listen().port();
    }

    /** The exception for {@link KvFrontEndProvider#serve} if the address cannot be bound. */
    public IllegalStateException bindFailure(Throwable cause) {
        return new IllegalStateException("cannot serve clients at " + address + ": " + cause.getMessage(), cause);
    }
}
