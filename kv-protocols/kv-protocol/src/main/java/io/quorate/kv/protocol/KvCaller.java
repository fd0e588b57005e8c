package io.quorate.kv.protocol;

import io.quorate.admin.wire.CertificateOwner;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a call, as far as the protocol knows it.
 *
 * @param address the client's IP address
 * @param certificate the names in the client's certificate, if it presented one that was verified
 * @param token the token that the client sent; it has not been checked
 * @param forwarded whether the call must not be forwarded, because a node has already forwarded it, or because the
 *     client follows redirects to the leader itself
 * @param patience the call's timeout; empty if it has none
 * @param history if the caller is a node, the ID of its history
 * @param namespace the namespace that the client named, or that its port belongs to; it need not exist
 * @param cluster the cluster that the call is meant for, as the client has named it; empty for any
 */
public record KvCaller(
        Optional<InetAddress> address,
        Optional<CertificateOwner> certificate,
        Optional<KvToken> token,
        boolean forwarded,
        Optional<Duration> patience,
        Optional<String> history,
        Optional<String> namespace,
        String cluster) {

    /** Creates a client that names no timeout, namespace or cluster. */
    public KvCaller(
            Optional<InetAddress> address,
            Optional<CertificateOwner> certificate,
            Optional<KvToken> token,
            boolean forwarded) {
        this(address, certificate, token, forwarded, Optional.empty(), Optional.empty(), Optional.empty(), "");
    }

    /**
     * The caller at the other end of a connection, without a token.
     *
     * @param tls the connection's session after its handshake; null without TLS
     */
    public static KvCaller ofPeer(@Nullable SocketAddress remote, @Nullable SSLSession tls) {
        return new KvCaller(
                remote instanceof InetSocketAddress socket
                        ? Optional.ofNullable(socket.getAddress())
                        : Optional.empty(),
                CertificateOwner.ofPeer(tls),
                Optional.empty(),
                false);
    }

    /** Returns a copy with the token of one call. */
    public KvCaller withToken(Optional<KvToken> newToken) {
        return new KvCaller(address, certificate, newToken, forwarded, patience, history, namespace, cluster);
    }

    /** Returns a copy that names a namespace. */
    public KvCaller inNamespace(String name) {
        return new KvCaller(address, certificate, token, forwarded, patience, history, Optional.of(name), cluster);
    }

    /** Returns a copy that names a cluster. */
    public KvCaller inCluster(String expected) {
        return new KvCaller(address, certificate, token, forwarded, patience, history, namespace, expected);
    }

    /** Returns a copy with this timeout. */
    public KvCaller waiting(Duration time) {
        return new KvCaller(address, certificate, token, forwarded, Optional.of(time), history, namespace, cluster);
    }
}
