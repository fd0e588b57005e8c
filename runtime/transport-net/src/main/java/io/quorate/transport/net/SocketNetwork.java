package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.HostPort;
import io.quorate.api.NodeId;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running network over blocking sockets, for any {@link SocketProtocol}. It accepts, dials, reconnects and enforces
 * the timeouts. Each incoming connection has one thread, and each outgoing connection has two.
 *
 * <p>Incoming connections that have not completed the handshake are limited in number and in time. At the limit,
 * accepting a new connection closes the oldest, so that idle connections cannot lock peers out.
 */
public final class SocketNetwork implements Network.Running {

    private static final Logger LOG = LoggerFactory.getLogger(SocketNetwork.class);

    /** The most incoming connections that may be waiting for their handshake. */
    public static final int HANDSHAKING_MAX = 64;

    private static final int BACKLOG = 256;
    private static final long ACCEPT_PAUSE_MILLIS = 100;

    /** What all connections of the network share. */
    record Parts(LocalNode local, TransportThreads threads, SocketProtocol protocol) {}

    private final Parts parts;
    private final String host;
    private final ServerSocket server;
    private final Set<Socket> accepted = ConcurrentHashMap.newKeySet();

    /** The accepted sockets before their handshake, the oldest first. Guarded by itself. */
    private final Set<Socket> handshaking = new LinkedHashSet<>();

    /**
     * Starts to listen.
     *
     * @param address this node's address
     * @param threads closed together with this network
     * @throws ConsensusException with {@link ConsensusError.Invalid} if it cannot listen there
     */
    public SocketNetwork(HostPort address, LocalNode local, TransportThreads threads, SocketProtocol protocol) {
        this.parts = new Parts(local, threads, protocol);
        this.host = address.host();
        try {
            this.server = bind(ListenAddress.of(address, local.settings()));
        } catch (IOException e) {
            throw ListenAddress.refused(address, String.valueOf(e.getMessage()));
        }
        threads.start("accept", this::acceptAll);
    }

    private static ServerSocket bind(InetSocketAddress address) throws IOException {
        ServerSocket server = new ServerSocket();
        try {
            server.setReuseAddress(true);
            server.bind(address, BACKLOG);
            return server;
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    private void acceptAll() {
        while (!server.isClosed()) {
            try {
                startServing(server.accept());
            } catch (IOException | RuntimeException | Error e) {
                if (!server.isClosed()) {
                    LOG.warn("node {} cannot accept: {}", self(), e.getMessage());
                    pause();
                }
            }
        }
    }

    /**
     * Waits after a failed accept. The likely cause is a lack of file descriptors or threads, so an immediate retry
     * would fail too.
     */
    private static void pause() {
        try {
            Thread.sleep(ACCEPT_PAUSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void startServing(Socket socket) {
        accepted.add(socket);
        synchronized (handshaking) {
            if (handshaking.size() >= HANDSHAKING_MAX) {
                forget(handshaking.iterator().next());
            }
            handshaking.add(socket);
        }
        try {
            long timeout = parts.local.settings().connectTimeoutNanos();
            Future<?> timer = parts.threads.timer().schedule(() -> forget(socket), timeout, TimeUnit.NANOSECONDS);
            parts.threads.start("inbound", () -> serve(socket, timer));
        } catch (RuntimeException | Error e) {
            forget(socket);
            throw e;
        }
    }

    private void serve(Socket socket, Future<?> handshakeTimer) {
        Runnable endHandshake = () -> {
            handshakeTimer.cancel(false);
            synchronized (handshaking) {
                handshaking.remove(socket);
            }
        };
        try {
            // stop() may have missed a socket that was accepted while it ran, so do not serve it.
            if (!server.isClosed()) {
                socket.setTcpNoDelay(true);
                parts.protocol.serve(socket, endHandshake);
            }
        } catch (IOException e) {
            LOG.debug(
                    "node {} closes the connection from {}: {}",
                    self(),
                    socket.getRemoteSocketAddress(),
                    e.getMessage());
        } catch (RuntimeException e) {
            LOG.warn("node {} aborts an incoming connection", self(), e);
        } finally {
            handshakeTimer.cancel(false);
            forget(socket);
        }
    }

    private void forget(Socket socket) {
        closeQuietly(socket);
        accepted.remove(socket);
        synchronized (handshaking) {
            handshaking.remove(socket);
        }
    }

    private NodeId self() {
        return parts.local.handshake().node();
    }

    /** Closes a socket, which wakes the threads that are blocked on it, and ignores any error. */
    public static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("a socket could not be closed", e);
        }
    }

    @Override
    public HostPort address() {
        return new HostPort(host, server.getLocalPort());
    }

    @Override
    public Outbound outbound(Link link, Channel channel) {
        return new SocketOutbound(link, channel, parts);
    }

    @Override
    public void stop(long deadlineNanos) {
        closeQuietly(server);
        accepted.forEach(this::forget);
    }

    @Override
    public void close(long deadlineNanos) {
        parts.threads.close(deadlineNanos);
    }
}
