package io.quorate.kv.protocol;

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
 * @param address where the call comes from
 * @param certificate the names in its certificate, if it presented one that was verified
 * @param token the text that it sent as a token, valid or not
 * @param forwarded whether the call must not be forwarded, because a node has forwarded it already,
 *     or because its sender looks for the leader itself
 * @param patience how long the sender waits for the answer; absent if the call has no timeout
 */
public record KvCaller(
        Optional<InetAddress> address,
        Optional<CertificateNames> certificate,
        Optional<KvToken> token,
        boolean forwarded,
        Optional<Duration> patience) {

    /** A caller that does not say how long it waits. */
    public KvCaller(
            Optional<InetAddress> address,
            Optional<CertificateNames> certificate,
            Optional<KvToken> token,
            boolean forwarded) {
        this(address, certificate, token, forwarded, Optional.empty());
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
                CertificateNames.ofPeer(tls),
                Optional.empty(),
                false);
    }

    /** Returns a copy with the token of one call. */
    public KvCaller withToken(Optional<KvToken> newToken) {
        return new KvCaller(address, certificate, newToken, forwarded, patience);
    }

    /** The same with a call for which it waits as long as this. */
    public KvCaller waiting(Duration time) {
        return new KvCaller(address, certificate, token, forwarded, Optional.of(time));
    }
}
