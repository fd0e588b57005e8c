package io.quorate.kv.client;

import io.quorate.api.HostPort;
import io.quorate.kv.protocol.KvProtocol;
import io.quorate.kv.protocol.KvSecurity;
import io.quorate.kv.protocol.KvTls;
import io.quorate.kv.protocol.KvToken;
import java.time.Duration;
import java.util.List;

/**
 * The endpoints of a cluster, and how to call them.
 *
 * @param endpoints {@code host:port} of one or more nodes; others are found through these
 * @param timeout how long a call may take with all its repetitions
 * @param followLeader whether a call may continue at the leader that a node names, and at other
 *     nodes; false for the first endpoint alone
 * @param protocol the name of the protocol that the endpoints speak, such as {@code grpc} or {@code
 *     thrift}; its library must be on the class path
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

    /** The protocol of a config that names none. */
    public static final String DEFAULT_PROTOCOL = KvProtocol.DEFAULT;

    /** The same over gRPC. */
    public KvClientConfig(List<String> endpoints, Duration timeout, boolean followLeader) {
        this(endpoints, timeout, followLeader, DEFAULT_PROTOCOL);
    }

    /** The same without TLS, and without a token. */
    public KvClientConfig(
            List<String> endpoints, Duration timeout, boolean followLeader, String protocol) {
        this(endpoints, timeout, followLeader, protocol, KvSecurity.NONE);
    }

    /** Creates a config with the default retry policy. */
    public KvClientConfig(
            List<String> endpoints,
            Duration timeout,
            boolean followLeader,
            String protocol,
            KvSecurity security) {
        this(endpoints, timeout, followLeader, protocol, security, RetryPolicy.DEFAULT);
    }

    public KvClientConfig {
        endpoints = endpoints.stream().map(String::strip).toList();
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("no endpoint is given");
        }
        for (String endpoint : endpoints) {
            checkEndpoint(endpoint);
            if (security.token().isPresent() && !security.mayShowTokenAt(endpoint)) {
                throw new IllegalArgumentException(
                        "the token would travel to "
                                + endpoint
                                + " as plain text: use TLS, or allow plain tokens");
            }
        }
        if (timeout.isZero() || timeout.isNegative()) {
            throw new IllegalArgumentException("timeout " + timeout + " is not positive");
        }
    }

    /** These endpoints, a timeout of 10 s, and calls that follow the leader. */
    public static KvClientConfig of(List<String> endpoints) {
        return new KvClientConfig(endpoints, Duration.ofSeconds(10), true);
    }

    /** The same for one node alone. */
    public KvClientConfig onlyAt(String endpoint) {
        return new KvClientConfig(
                List.of(endpoint), timeout, false, protocol, security, retryPolicy);
    }

    /** The same over another protocol. */
    public KvClientConfig over(String other) {
        return new KvClientConfig(endpoints, timeout, followLeader, other, security, retryPolicy);
    }

    /** The same with TLS. */
    public KvClientConfig secured(KvTls files) {
        return as(security.over(files));
    }

    /**
     * The same with a token. It goes to other machines over TLS only, so call {@link #secured}
     * first.
     *
     * @throws IllegalArgumentException if there is no TLS, and an endpoint is not of this machine
     */
    public KvClientConfig showing(KvToken token) {
        return as(security.showing(token));
    }

    /** The same with this security. */
    public KvClientConfig as(KvSecurity other) {
        return new KvClientConfig(endpoints, timeout, followLeader, protocol, other, retryPolicy);
    }

    /** Returns a copy with another retry policy. */
    public KvClientConfig withRetryPolicy(RetryPolicy policy) {
        return new KvClientConfig(endpoints, timeout, followLeader, protocol, security, policy);
    }

    private static void checkEndpoint(String endpoint) {
        if (!isEndpoint(endpoint)) {
            throw new IllegalArgumentException(
                    "endpoint '" + endpoint + "' is not host:port, such as localhost:50051");
        }
    }

    /** Whether {@code text} is {@code host:port}, with a port from 1 to 65,535. */
    static boolean isEndpoint(String text) {
        return HostPort.findLenient(text).filter(endpoint -> endpoint.port() > 0).isPresent();
    }
}
