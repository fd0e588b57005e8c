package io.quorate.bench.link;

import com.google.common.io.Closer;
import io.quorate.api.HostPort;
import io.quorate.bench.load.Threads;
import io.quorate.bench.setup.Network;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Carries the TCP connections between nodes on this machine, with the delay and the bandwidth of a {@link Network}. It
 * has a port on loopback for each node and each of its peers, so it knows both ends of a connection without reading it.
 * Nothing is lost or reordered.
 */
public final class LinkEmulator {

    /** A small socket buffer lets the sender feel a thin link. */
    private static final int THIN_BUFFER_BYTES = 32 << 10;

    private final Network network;
    private final List<String> addresses;
    private final List<Direction> directions = new ArrayList<>();
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /**
     * Creates an emulator that runs until the closer is closed.
     *
     * @param addresses where each node listens, from node 1 on
     */
    public LinkEmulator(Network network, List<String> addresses, Closer closer) {
        this.network = network;
        this.addresses = addresses;
        for (int from = 1; from <= addresses.size(); from++) {
            for (int to = 1; to <= addresses.size(); to++) {
                directions.add(new Direction(network.roundTrip(from, to).toNanos() / 2, network.bitsPerSecond()));
            }
        }
        closer.register(this::close);
    }

    /** Opens a node's links, and returns the address at which it reaches each node. */
    public List<String> connect(int from) throws IOException {
        List<String> routes = new ArrayList<>();
        for (int to = 1; to <= addresses.size(); to++) {
            routes.add(to == from ? addresses.get(to - 1) : listen(from, to));
        }
        return routes;
    }

    private String listen(int from, int to) throws IOException {
        ServerSocket listener = track(new ServerSocket());
        if (network.bitsPerSecond() > 0) {
            listener.setReceiveBufferSize(THIN_BUFFER_BYTES);
        }
        listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        Threads.start("bench-link", () -> accept(listener, from, to));
        return "localhost:" + listener.getLocalPort();
    }

    private void accept(ServerSocket listener, int from, int to) {
        try {
            while (true) {
                Socket near = track(listener.accept());
                Threads.start("bench-link", () -> carry(near, from, to));
            }
        } catch (IOException e) {
            // The emulator was closed.
        }
    }

    /** Carries one connection until either end closes it. */
    private void carry(Socket near, int from, int to) {
        Socket far = track(new Socket());
        Runnable end = () -> {
            close(near);
            close(far);
        };
        try {
            // TCP's handshake takes a round trip, also if it is refused.
            Threads.parkUntil(System.nanoTime() + network.roundTrip(from, to).toNanos());
            HostPort target = HostPort.parse(addresses.get(to - 1));
            far.connect(new InetSocketAddress(target.host(), target.port()));
            near.setTcpNoDelay(true);
            far.setTcpNoDelay(true);
            direction(from, to).carry(near.getInputStream(), far.getOutputStream(), end);
            direction(to, from).carry(far.getInputStream(), near.getOutputStream(), end);
        } catch (IOException e) {
            end.run();
        }
    }

    private Direction direction(int from, int to) {
        return directions.get((from - 1) * addresses.size() + to - 1);
    }

    private <S extends Closeable> S track(S socket) {
        open.add(socket);
        if (closed) {
            close(socket);
        }
        return socket;
    }

    private void close() {
        closed = true;
        open.forEach(this::close);
    }

    private void close(Closeable socket) {
        open.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            // Its bytes no longer matter.
        }
    }
}
