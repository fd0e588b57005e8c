package io.quorate.transport.net;

import io.quorate.api.CertificateIdentity;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.api.HostPort;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/** The wire format of a {@link SocketNetwork}: what the two ends of a socket write and read. */
public interface SocketProtocol {

    /** An upper bound for the size of an envelope in a batch. */
    int encodedBytesMax(Envelope envelope);

    /**
     * Wraps a socket that this node has just connected to a peer. A TLS handshake belongs here.
     *
     * @param address the peer's address, whose host its certificate must name
     */
    Connection connect(Socket socket, HostPort address, Link link, Channel channel) throws IOException;

    /**
     * Serves an accepted socket, on a thread of its own, until the connection ends. The network closes the socket
     * afterwards.
     *
     * @param onAdmitted must be run once the caller is {@link Inbound#admit admitted}; otherwise the socket is closed
     *     after {@code connect_timeout}
     */
    void serve(Socket socket, Runnable onAdmitted) throws IOException;

    /** The calling end of a connection. One thread sends, and another one receives keep-alives. */
    interface Connection {

        /** Sends this node's greeting, and waits for the peer's response. */
        HandshakeResponse handshake(Greeting greeting) throws IOException;

        /** Writes and flushes a non-empty batch, and reports its size to {@link Link#wrote}. */
        void send(List<Envelope> batch) throws IOException;

        /** Writes and flushes a keep-alive. The peer echoes {@code ping}, unless it is 0. */
        void sendKeepalive(long ping) throws IOException;

        /** Waits for the peer's next keep-alive, and returns the ping that it echoes, or 0. */
        long receiveKeepalive() throws IOException;
    }

    /**
     * The called node's response to a greeting.
     *
     * @param greeting the called node's own greeting
     * @param refusal why it refuses this node, if it does
     * @param proven the identity in its TLS certificate, if there is one
     */
    record HandshakeResponse(Greeting greeting, Optional<String> refusal, Optional<CertificateIdentity> proven) {}
}
