package io.quorate.kv.protocol;

import io.quorate.api.HostPort;
import io.quorate.api.Providers;
import io.quorate.calls.Endpoints;
import io.quorate.support.net.HostLookups;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A protocol that carries calls between clients and nodes. It provides both the client side and the front end. */
public interface KvProtocol extends KvFrontEndProvider {

    /** The protocol that clients use by default. Every node serves it. */
    String DEFAULT = "grpc";

    /**
     * Creates a connection to a node. It connects on first use.
     *
     * @param endpoint {@code host:port}
     * @param security TLS, and the token that identifies the client
     * @throws IllegalArgumentException if a TLS file cannot be used, or the host is invalid for this protocol; the
     *     message names the file or host
     */
    KvConnection connect(String endpoint, KvSecurity security);

    /**
     * Like {@link #connect(String, KvSecurity)}, but never throws; meant for endpoints that come from a node's reply.
     * If the connection cannot be created, its calls fail as {@code UNAVAILABLE} with the reason, until
     * {@link KvConnection#reconnect} succeeds. If a node refuses a token that was {@linkplain KvToken#read read from a
     * file}, the connection reads the file again, and continues with the token that it finds.
     */
    default KvConnection connectionTo(String endpoint, KvSecurity security) {
        return security.tokenAt(endpoint)
                .filter(KvToken::isFromFile)
                .<KvConnection>map(first ->
                        new TokenFileConnection(first, token -> tryToConnect(endpoint, security.showing(token))))
                .orElseGet(() -> tryToConnect(endpoint, security));
    }

    private KvConnection tryToConnect(String endpoint, KvSecurity security) {
        try {
            return connect(endpoint, security);
        } catch (IllegalArgumentException e) {
            return new NoConnection(String.valueOf(e.getMessage()), () -> connect(endpoint, security));
        }
    }

    /**
     * The lookups that its connections use, if they use Quorate's. Internal.
     *
     * @hidden
     */
    default Optional<HostLookups> lookups() {
        return Optional.empty();
    }

    /** Creates a connection without TLS and without a token. */
    default KvConnection connect(String endpoint) {
        return connect(endpoint, KvSecurity.NONE);
    }

    /**
     * Parses and validates an endpoint for {@link #connect}.
     *
     * @throws IllegalArgumentException if it is not {@code host:port}, or its host contains characters that no host
     *     name can have
     */
    static HostPort endpoint(String text) {
        return Endpoints.parse(text);
    }

    /**
     * Finds a protocol by name. The system property {@code quorate.protocol.NAME} may name its class, which spares a
     * short-lived process the search through all jars.
     *
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Invalid} if there is no such
     *     protocol; the message lists the available ones
     */
    static KvProtocol named(String name) {
        @Nullable String className = System.getProperty("quorate.protocol." + name);
        if (className != null) {
            try {
                return Class.forName(className)
                        .asSubclass(KvProtocol.class)
                        .getDeclaredConstructor()
                        .newInstance();
            } catch (ReflectiveOperationException e) {
                // The property may be outdated: fall back to the service loader.
            }
        }
        return all().named(name);
    }

    /** All protocols on the class path. */
    static Providers<KvProtocol> all() {
        return Providers.ofType("protocol", KvProtocol.class);
    }
}
