package io.quorate.kv.protocol;

import io.quorate.admin.wire.Recipient;
import io.quorate.api.ClusterId;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * How a client encrypts its calls, and identifies itself.
 *
 * @param tls the TLS files; empty for plain text
 * @param token the token that is sent with each call; empty for none
 * @param plainTokens whether the token may be sent to other machines without TLS, where anyone on the network path can
 *     read it
 * @param forwards whether nodes must not forward this client's calls, because the client is itself a forwarding node,
 *     or follows redirects to the leader
 * @param history if the client is a node, the ID of its history; a node of another one then refuses the calls
 * @param recipient whom the calls are for, at the admin port of an application; see {@link #inGroup} and
 *     {@link #atMember}
 * @param namespace the namespace that the calls are for; empty for that of the credentials or the port
 * @param cluster gives the cluster that each call names; see {@link #inCluster}
 */
public record KvSecurity(
        Optional<KvTls> tls,
        Optional<KvToken> token,
        boolean plainTokens,
        boolean forwards,
        Optional<String> history,
        Recipient recipient,
        Optional<String> namespace,
        Supplier<String> cluster) {

    /** A cluster that is known by its name alone; by none, if that is empty. */
    private record Named(String get) implements Supplier<String> {}

    /** Neither TLS nor a token. */
    public static final KvSecurity NONE = new KvSecurity(Optional.empty(), Optional.empty(), false, false);

    /** Creates the security of a client that is not a node. */
    public KvSecurity(Optional<KvTls> tls, Optional<KvToken> token, boolean plainTokens, boolean forwards) {
        this(tls, token, plainTokens, forwards, Optional.empty(), Recipient.ENDPOINT, Optional.empty(), new Named(""));
    }

    /** Returns a copy whose calls are for this namespace. A node that does not have it refuses them. */
    public KvSecurity inNamespace(String name) {
        return new KvSecurity(tls, token, plainTokens, forwards, history, recipient, Optional.of(name), cluster);
    }

    /**
     * Returns a copy whose calls only a cluster with this name serves.
     *
     * @throws IllegalArgumentException if no cluster can have this name
     */
    public KvSecurity inCluster(String name) {
        return naming(new Named(new ClusterId(name).name()));
    }

    /**
     * Returns a copy that asks for each call which cluster it is meant for. Internal.
     *
     * @hidden
     */
    public KvSecurity naming(Supplier<String> expected) {
        return new KvSecurity(tls, token, plainTokens, forwards, history, recipient, namespace, expected);
    }

    /** Returns a copy whose calls are for this group of a {@code ReplicaNode}. */
    public KvSecurity inGroup(int group) {
        return to(new Recipient(OptionalInt.of(group), recipient.member()));
    }

    /**
     * Returns a copy whose requests for the status and for a snapshot are for this member. An application's admin port
     * passes them on.
     */
    public KvSecurity atMember(NodeId member) {
        return to(new Recipient(recipient.group(), Optional.of(member)));
    }

    private KvSecurity to(Recipient other) {
        return new KvSecurity(tls, token, plainTokens, forwards, history, other, namespace, cluster);
    }

    /** Returns a copy for a node of this history; empty if it has none yet. */
    public KvSecurity withHistory(Optional<String> id) {
        return new KvSecurity(tls, token, plainTokens, forwards, id, recipient, namespace, cluster);
    }

    /** Returns a copy that uses TLS. */
    public KvSecurity over(KvTls files) {
        return new KvSecurity(Optional.of(files), token, plainTokens, forwards, history, recipient, namespace, cluster);
    }

    /** Returns a copy that sends a token. */
    public KvSecurity showing(KvToken newToken) {
        return new KvSecurity(
                tls, Optional.of(newToken), plainTokens, forwards, history, recipient, namespace, cluster);
    }

    /** Returns a copy whose calls nodes do not forward. */
    public KvSecurity forwarding() {
        return new KvSecurity(tls, token, plainTokens, true, history, recipient, namespace, cluster);
    }

    /** Whether a token may be sent to an endpoint: over TLS, to this machine, or if plain tokens are allowed. */
    public boolean mayShowTokenAt(String endpoint) {
        String host = HostPort.findLenient(endpoint).map(HostPort::host).orElse(endpoint);
        return tls.isPresent() || plainTokens || HostPort.isLoopback(host);
    }

    /** The token that is sent with each call to an endpoint. */
    public Optional<KvToken> tokenAt(String endpoint) {
        return token.filter(newToken -> mayShowTokenAt(endpoint));
    }

    /**
     * Reads the TLS files, so that errors in them are reported before anything is sent.
     *
     * @throws IllegalArgumentException if a file cannot be used; the message names it
     */
    public void check() {
        tls.ifPresent(KvTls::keyManagers);
        tls.ifPresent(KvTls::trustManagers);
    }
}
