package io.quorate.kv.client;

import io.quorate.api.internal.TypedText;
import io.quorate.calls.ClusterChoice;
import io.quorate.calls.Endpoints;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import io.quorate.kv.protocol.access.NamespacePrefix;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The endpoints of a cluster, and how to call them.
 *
 * @param endpoints {@code host:port} of one or more nodes; others are found through these
 * @param timeout how long a call may take, including all its retries
 * @param followLeader whether a call may be redirected to the leader and retried at other nodes; false restricts calls
 *     to the first endpoint
 * @param protocol the name of the protocol that the endpoints speak, such as {@code grpc} or {@code thrift}; its
 *     library must be on the class path
 * @param security TLS, and the token that identifies the client
 * @param retryPolicy the delays and attempt limits of retries
 */
public record KvClientConfig(
        List<String> endpoints,
        Duration timeout,
        boolean followLeader,
        String protocol,
        KvSecurity security,
        RetryPolicy retryPolicy) {

    /** The protocol that is used unless the config names another. */
    public static final String DEFAULT_PROTOCOL = KvProtocol.DEFAULT;

    /** Creates a config for gRPC, without TLS and without a token. */
    public KvClientConfig(List<String> endpoints, Duration timeout, boolean followLeader) {
        this(endpoints, timeout, followLeader, DEFAULT_PROTOCOL);
    }

    /** Creates a config without TLS and without a token. */
    public KvClientConfig(List<String> endpoints, Duration timeout, boolean followLeader, String protocol) {
        this(endpoints, timeout, followLeader, protocol, KvSecurity.NONE);
    }

    /** Creates a config with the default retry policy. */
    public KvClientConfig(
            List<String> endpoints, Duration timeout, boolean followLeader, String protocol, KvSecurity security) {
        this(endpoints, timeout, followLeader, protocol, security, RetryPolicy.DEFAULT);
    }

    public KvClientConfig {
        endpoints = endpoints.stream().map(TypedText::stripped).toList();
        protocol = TypedText.word(protocol);
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no endpoint is given");
        }
        for (String endpoint : endpoints) {
            checkEndpoint(endpoint);
            if (security.token().isPresent() && !security.mayShowTokenAt(endpoint)) {
                throw new IllegalArgumentException(
                        "the token would travel to " + endpoint + " as plain text: use TLS, or allow plain tokens");
            }
        }
        if (!security.namespace().map(NamespacePrefix::isName).orElse(true)) {
            throw new IllegalArgumentException(
                    "the name of a namespace has 1 to 63 lower case letters, digits and -, with no - at either end");
        }
        if (timeout.isZero() || timeout.isNegative()) {
            throw new IllegalArgumentException("timeout " + timeout + " is not positive");
        }
    }

    /**
     * Creates a config for these endpoints with the defaults: gRPC, a timeout of 10 s, and calls that follow the
     * leader.
     */
    public static KvClientConfig of(List<String> endpoints) {
        return new KvClientConfig(endpoints, Duration.ofSeconds(10), true);
    }

    /** Returns a copy whose calls go only to this node. */
    public KvClientConfig onlyAt(String endpoint) {
        return new KvClientConfig(List.of(endpoint), timeout, false, protocol, security, retryPolicy);
    }

    /** Returns a copy that uses another protocol. */
    public KvClientConfig over(String other) {
        return new KvClientConfig(endpoints, timeout, followLeader, other, security, retryPolicy);
    }

    /** Returns a copy that uses TLS. */
    public KvClientConfig secured(KvTls files) {
        return as(security.over(files));
    }

    /**
     * Returns a copy that sends a token. Tokens are sent to other machines only over TLS, so call {@link #secured}
     * first.
     *
     * @throws IllegalArgumentException if TLS is off, and an endpoint is not a loopback address
     */
    public KvClientConfig showing(KvToken token) {
        return as(security.showing(token));
    }

    /**
     * Returns a copy whose calls are for a namespace. A namespace's own tokens and ports need none.
     *
     * @throws IllegalArgumentException if no namespace can have this name
     */
    public KvClientConfig inNamespace(String name) {
        return as(security.inNamespace(name));
    }

    /**
     * Returns a copy that calls only a cluster with this name, the {@code cluster.name} of its config. By default, a
     * client chooses the cluster that most of its endpoints belong to. Either way, it stays with the cluster that it
     * has found.
     *
     * @throws IllegalArgumentException if no cluster can have this name
     */
    public KvClientConfig inCluster(String name) {
        return as(security.inCluster(name));
    }

    /**
     * Returns a copy whose clients, and those of its copies, all stay with the same cluster. Internal.
     *
     * @param warnings told once about each endpoint that is passed over
     * @hidden
     */
    public KvClientConfig sharingCluster(Consumer<String> warnings) {
        NodeProbes probes = new NodeProbes(this, KvProtocol.named(protocol)::connectionTo);
        return as(security.naming(new ClusterChoice(security.cluster().get(), probes, Calls::nanoTime, warnings)));
    }

    /** Returns a copy with other security settings. It keeps the namespace and the cluster unless they name one. */
    public KvClientConfig as(KvSecurity given) {
        KvSecurity other = given.cluster().get().isEmpty() ? given.naming(security.cluster()) : given;
        return new KvClientConfig(
                endpoints,
                timeout,
                followLeader,
                protocol,
                other.namespace().isPresent()
                        ? other
                        : security.namespace().map(other::inNamespace).orElse(other),
                retryPolicy);
    }

    /** Returns a copy with another retry policy. */
    public KvClientConfig withRetryPolicy(RetryPolicy policy) {
        return new KvClientConfig(endpoints, timeout, followLeader, protocol, security, policy);
    }

    private static void checkEndpoint(String endpoint) {
        if (!Endpoints.isOne(endpoint)) {
            throw new IllegalArgumentException("endpoint '" + endpoint + "' is not host:port, such as localhost:50051");
        }
    }
}
