package io.quorate.transport.thrift;

import io.quorate.api.CertificateIdentity;
import io.quorate.transport.net.TlsReload;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.zip.DataFormatException;
import javax.net.ssl.SSLSocket;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TCompactProtocol;
import org.apache.thrift.protocol.TProtocol;

/** The frames of one connection, with or without TLS. One thread reads, and one writes. */
final class FramedSocket {

    private final FrameInput input;
    private final FrameOutput frames;
    private final TProtocol output;
    private final Optional<CertificateIdentity> peer;

    /** Performs the TLS handshake if {@code socket} is an {@link SSLSocket}. */
    FramedSocket(Socket socket) throws IOException, TException {
        if (socket instanceof SSLSocket secured) {
            secured.startHandshake();
            peer = TlsReload.peer(secured.getSession());
        } else {
            peer = Optional.empty();
        }
        input = new FrameInput(socket.getInputStream());
        frames = new FrameOutput(socket.getOutputStream());
        output = new TCompactProtocol(frames);
    }

    FrameInput input() {
        return input;
    }

    /** Waits for a small frame: a handshake or a keep-alive. */
    TProtocol readSmallFrame() throws IOException, TException {
        try {
            return Wire.reader(input.next(Wire.HELLO_BYTES_MAX));
        } catch (DataFormatException e) {
            throw new TException("an invalid frame: " + e.getMessage(), e);
        }
    }

    /** The protocol for outgoing messages. Each flush sends one frame. */
    TProtocol output() {
        return output;
    }

    /** The size of all frames written so far. For the writing thread only. */
    long written() {
        return frames.written();
    }

    /** The identity in the certificate of the other end. */
    Optional<CertificateIdentity> peer() {
        return peer;
    }
}
