package io.quorate.transport.thrift;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;

/**
 * Recognizes a peer with the transport {@code grpc} by the first four bytes of its HTTP/2 preface (RFC 9113, section
 * 3.4). Neither preface begins with the size of a valid Thrift handshake.
 */
final class GrpcPeer {

    /** "PRI " in ASCII. */
    private static final int CLIENT_PREFACE = 0x50524920;

    private static final int HEADER_BYTES = 9;
    private static final int SETTINGS = 4;
    private static final int SETTING_BYTES = 6;
    private static final int GOAWAY = 7;
    private static final int PROTOCOL_ERROR = 1;

    private GrpcPeer() {}

    /** Throws if a server's answer begins with a small SETTINGS frame. */
    static void refuseServer(int firstBytes) throws IOException {
        int length = firstBytes >>> 8;
        if ((firstBytes & 0xffff00ff) == SETTINGS && length > 0 && length % SETTING_BYTES == 0) {
            throw new IOException(mismatch("thrift", "grpc"));
        }
    }

    /** Throws if the caller speaks HTTP/2, after giving it the reason in that protocol. */
    static void refuseCaller(int firstBytes, Socket socket) throws IOException {
        if (firstBytes == CLIENT_PREFACE) {
            socket.getOutputStream().write(goAway(mismatch("grpc", "thrift")));
            // Closing with unread bytes would reset the connection, which may discard the answer.
            // The timeout of the handshake limits this wait.
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            throw new IOException(mismatch("thrift", "grpc"));
        }
    }

    /** An empty SETTINGS frame, and a GOAWAY frame with the reason as its debug data. */
    private static byte[] goAway(String reason) {
        byte[] text = reason.getBytes(US_ASCII);
        int length = 2 * Integer.BYTES + text.length;
        int lastStream = 0;
        return ByteBuffer.allocate(2 * HEADER_BYTES + length)
                .put(header(SETTINGS, 0))
                .put(header(GOAWAY, length))
                .putInt(lastStream)
                .putInt(PROTOCOL_ERROR)
                .put(text)
                .array();
    }

    private static byte[] header(int type, int length) {
        return ByteBuffer.allocate(HEADER_BYTES).putInt((length << 8) | type).array();
    }

    private static String mismatch(String expected, String found) {
        return "wrong transport: expected '%s', found '%s'; give all nodes the same, or correct the address"
                .formatted(expected, found);
    }
}
