package io.quorate.cli;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * Finds out whether a server listens at an address, without hindering one that is about to.
 *
 * <p>The system may give the probe the very port at which a node is going to listen, since the default client ports lie
 * in Linux's range for outgoing connections.
 */
final class PortProbe {

    private static final int CONNECT_MILLIS = 2_000;

    private PortProbe() {}

    static boolean accepts(InetSocketAddress address) {
        return accepts(address, new Socket());
    }

    /** Probes with a socket that is not connected yet, and closes it. */
    static boolean accepts(InetSocketAddress address, Socket socket) {
        try (socket) {
            // Without this, no server could bind the probe's own port for a minute (TIME_WAIT).
            socket.setReuseAddress(true);
            socket.connect(address, CONNECT_MILLIS);
            // A socket that got the port that it probes connects to itself.
            return !socket.getLocalSocketAddress().equals(socket.getRemoteSocketAddress());
        } catch (IOException e) {
            return false;
        }
    }
}
