package io.quorate.testkit.net;

import io.quorate.api.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * An address of this machine that drops packets, as a firewall does: an attempt to connect gets no answer. It is a port
 * whose queue of connections is full, so it needs no privileges.
 */
public final class BlackHole implements AutoCloseable {

    private static final int CONNECTIONS_MAX = 64;
    private static final int CONNECT_MILLIS = 200;

    private final ServerSocket server;
    private final List<Socket> queued = new ArrayList<>();

    private BlackHole(ServerSocket server) {
        this.server = server;
    }

    /**
     * Takes an address.
     *
     * @param address such as {@code 127.0.0.2:7001}
     * @throws UncheckedIOException if it is in use, or this system refuses what it cannot queue
     */
    public static BlackHole at(String address) {
        HostPort where = HostPort.parse(address);
        try {
            BlackHole hole = new BlackHole(new ServerSocket());
            hole.fill(new InetSocketAddress(where.host(), where.port()));
            return hole;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot drop the packets to " + address, e);
        }
    }

    private void fill(InetSocketAddress address) throws IOException {
        try {
            server.setReuseAddress(true);
            server.bind(address, 1);
            while (queued.size() < CONNECTIONS_MAX) {
                Socket socket = new Socket();
                queued.add(socket);
                socket.connect(server.getLocalSocketAddress(), CONNECT_MILLIS);
            }
            throw new IOException("the queue of connections has no limit");
        } catch (SocketTimeoutException e) {
            // The queue is full.
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Frees the address. */
    @Override
    public void close() {
        queued.forEach(ProxiedConnection::abort);
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the port", e);
        }
    }
}
