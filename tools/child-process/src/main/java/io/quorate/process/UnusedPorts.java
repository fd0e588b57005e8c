package io.quorate.process;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds ports for servers that start later. The ports are below the ephemeral range, so that no outgoing connection
 * takes one in the meantime.
 */
public final class UnusedPorts {

    private static final int FIRST = 10_000;
    private static final int END = 32_000;

    /**
     * The ports are divided into slices of this size. A process claims a slice by binding its first port, so that other
     * processes skip the slice. It binds it for UDP, which hinders no server.
     */
    static final int SLICE = 100;

    private static final int SLICES = (END - FIRST) / SLICE;
    private static final int CLAIMS_MAX = 4;

    private static final ArrayDeque<DatagramSocket> CLAIMS = new ArrayDeque<>();

    private static int next = FIRST + ThreadLocalRandom.current().nextInt(SLICES) * SLICE;

    private UnusedPorts() {}

    /**
     * Returns distinct ports on which no process of this machine listens now. A port is not returned again soon,
     * because its server may not have started yet.
     */
    public static List<Integer> find(int count) throws IOException {
        return find(count, Set.of());
    }

    /**
     * Like {@link #find(int)}.
     *
     * @param reserved ports to leave out, since servers that do not run now will need them
     */
    public static synchronized List<Integer> find(int count, Set<Integer> reserved) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            while (held.size() < count) {
                if (next % SLICE == 0) {
                    claimNextSlice();
                }
                int port = next++;
                if (reserved.contains(port)) {
                    continue;
                }
                try {
                    held.add(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
                } catch (BindException e) {
                    // The port is in use; try the next one.
                }
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    /** Lets the next search begin at a slice, as that of a new process may. */
    static synchronized void continueAt(int slice) {
        next = slice * SLICE;
    }

    /**
     * A claim ends with its process, but the servers that it has started live on, and one of them may be down for a
     * while. So a slice that is not in use at all is preferred.
     */
    private static void claimNextSlice() throws IOException {
        for (int tried = 0; tried < 2 * SLICES; tried++) {
            int first = next < END ? next : FIRST;
            // The claim comes first, since a probe could take a port from the slice's owner.
            if (claim(first)) {
                if (tried >= SLICES || isUnused(first)) {
                    if (CLAIMS.size() > CLAIMS_MAX) {
                        CLAIMS.removeFirst().close();
                    }
                    next = first + 1;
                    return;
                }
                CLAIMS.removeLast().close();
            }
            next = first + SLICE;
        }
        throw new BindException("no ports are free from " + FIRST + " to " + END + "; stop other clusters");
    }

    /** Whether no port of a slice is bound, or has had a connection within the last minute. */
    private static boolean isUnused(int first) throws IOException {
        for (int port = first; port < first + SLICE; port++) {
            // Unlike a ServerSocket, a Socket does not bind beside connections in TIME_WAIT.
            try (Socket probe = new Socket()) {
                probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            } catch (BindException e) {
                return false;
            }
        }
        return true;
    }

    private static boolean claim(int port) throws IOException {
        try {
            CLAIMS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
            return true;
        } catch (BindException e) {
            return false;
        }
    }
}
