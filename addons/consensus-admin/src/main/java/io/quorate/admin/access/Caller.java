package io.quorate.admin.access;

import io.quorate.admin.wire.CertificateOwner;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * The sender of a call. {@link #toString} does not reveal its token.
 *
 * @param address its IP address
 * @param certificate the owner of its certificate, if it presented one that was verified
 * @param token the token that it sent; it has not been checked
 */
public record Caller(Optional<InetAddress> address, Optional<CertificateOwner> certificate, Optional<String> token) {

    /**
     * The caller at the other end of a connection, without a token.
     *
     * @param tls the connection's session after its handshake; null without TLS
     */
    public static Caller ofPeer(@Nullable SocketAddress remote, @Nullable SSLSession tls) {
        return new Caller(
                remote instanceof InetSocketAddress socket
                        ? Optional.ofNullable(socket.getAddress())
                        : Optional.empty(),
                CertificateOwner.ofPeer(tls),
                Optional.empty());
    }

    /** Returns a copy with the token of one call. */
    public Caller withToken(Optional<String> shown) {
        return new Caller(address, certificate, shown);
    }

    @Override
    public String toString() {
        return address.map(InetAddress::getHostAddress).orElse("?");
    }
}
