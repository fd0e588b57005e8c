package io.quorate.testkit.net;

import io.quorate.api.HostPort;
import io.quorate.kv.protocol.KvProtocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * A TCP proxy at a free port of this machine that cuts, delays, throttles or resets its connections, each direction by
 * itself.
 *
 * <p>A cut holds bytes back and leaves connections open, like a network that loses packets: both ends see only silence,
 * and after {@link #heal} all bytes arrive. Faults apply to present and future connections.
 *
 * <p>Every method can be called by any thread.
 */
public final class TcpProxy implements AutoCloseable {

    /** The size of the socket buffers: small, so that the sender soon notices a slow link. */
    static final int BUFFER_BYTES = 32 << 10;

    /** The direction of bytes. */
    public enum Direction {
        /** From the client to the target. */
        TO_TARGET,
        /** From the target to the client. */
        FROM_TARGET
    }

    private final ServerSocket server;
    private final InetSocketAddress target;
    private final TrafficShaper toTarget = new TrafficShaper();
    private final TrafficShaper fromTarget = new TrafficShaper();
    private final Set<ProxiedConnection> relays = new HashSet<>();
    private final Thread acceptor;
    private boolean refusing;
    private boolean closed;
    private long accepted;

    private TcpProxy(InetSocketAddress own, InetSocketAddress target) throws IOException {
        this.target = target;
        this.server = new ServerSocket();
        server.setReceiveBufferSize(BUFFER_BYTES);
        server.bind(own);
        this.acceptor = new Thread(this::accept, "proxy-" + server.getLocalPort());
        acceptor.setDaemon(true);
    }

    /**
     * Starts a proxy for the server at {@code address}, which may start later.
     *
     * @param address {@code host:port}
     */
    public static TcpProxy to(String address) {
        return start(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), address);
    }

    /** Like {@link #to}, but listens at {@code own}, such as {@code 127.0.0.2:7001}. */
    public static TcpProxy between(String own, String address) {
        HostPort listen = HostPort.parse(own);
        return start(new InetSocketAddress(listen.host(), listen.port()), address);
    }

    private static TcpProxy start(InetSocketAddress own, String address) {
        HostPort server = KvProtocol.endpoint(address);
        try {
            TcpProxy proxy =
                    new TcpProxy(own, new InetSocketAddress(InetAddress.getByName(server.host()), server.port()));
            proxy.acceptor.start();
            return proxy;
        } catch (IOException e) {
            throw new UncheckedIOException("no proxy to " + address, e);
        }
    }

    /** The address to connect to instead of the target, {@code host:port}. */
    public String address() {
        InetAddress own = server.getInetAddress();
        String host = own.equals(InetAddress.getLoopbackAddress()) ? "localhost" : own.getHostAddress();
        return new HostPort(host, server.getLocalPort()).toString();
    }

    /** Holds back all bytes in this direction. */
    public void cut(Direction direction) {
        shaper(direction).cut(true);
    }

    /** Holds back all bytes. */
    public void cut() {
        cut(Direction.TO_TARGET);
        cut(Direction.FROM_TARGET);
    }

    /**
     * Loses packets of more than {@code bytes} in both directions, like a link with a wrong MTU. A connection works
     * until more than that arrives at once, and then holds back those bytes and all later ones. Other connections, and
     * new ones, go on.
     */
    public void losePacketsOver(int bytes) {
        toTarget.limitPackets(bytes);
        fromTarget.limitPackets(bytes);
    }

    /** Behaves like a host that is gone for good: connections stay open and silent, and the port is freed. */
    public void vanish() {
        cut();
        stopListening();
    }

    private void stopListening() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot close the proxy", e);
        }
    }

    /** Delays all bytes in this direction by {@code delay}. */
    public void delay(Direction direction, Duration delay) {
        shaper(direction).delay(delay.toNanos());
    }

    /** Limits the speed in this direction, on each connection. */
    public void throttle(Direction direction, long bytesPerSecond) {
        shaper(direction).throttle(bytesPerSecond);
    }

    /** Resets all connections at both ends. New ones are accepted. */
    public void reset() {
        for (ProxiedConnection relay : relays()) {
            relay.reset();
        }
    }

    /** Resets new connections at once, until {@link #heal}. */
    public synchronized void refuse() {
        refusing = true;
    }

    /** Undoes cuts, delays, throttles, losses and refusals. */
    public void heal() {
        synchronized (this) {
            refusing = false;
        }
        for (Direction direction : Direction.values()) {
            shaper(direction).heal();
        }
    }

    /** The number of connections so far, including refused ones. */
    public synchronized long accepted() {
        return accepted;
    }

    /** The number of open connections. */
    public synchronized int connections() {
        return relays.size();
    }

    /** The number of bytes that passed in this direction. */
    public long bytes(Direction direction) {
        return shaper(direction).passed();
    }

    private TrafficShaper shaper(Direction direction) {
        return direction == Direction.TO_TARGET ? toTarget : fromTarget;
    }

    private synchronized Set<ProxiedConnection> relays() {
        return Set.copyOf(relays);
    }

    private void accept() {
        while (true) {
            try {
                serve(server.accept());
            } catch (IOException e) {
                if (server.isClosed()) {
                    return;
                }
            }
        }
    }

    private void serve(Socket near) throws IOException {
        Socket far = new Socket();
        ProxiedConnection relay = new ProxiedConnection(near, far);
        synchronized (this) {
            accepted++;
            if (refusing || closed) {
                relay.reset();
                return;
            }
            // Register the relay before it connects to the target, so that a reset does not miss
            // it.
            relays.add(relay);
        }
        try {
            connect(near, far);
            relay.start(toTarget, fromTarget, this::forget);
        } catch (IOException e) {
            forget(relay);
            relay.reset();
            throw e;
        }
    }

    private void connect(Socket near, Socket far) throws IOException {
        far.setReceiveBufferSize(BUFFER_BYTES);
        far.setSendBufferSize(BUFFER_BYTES);
        near.setSendBufferSize(BUFFER_BYTES);
        far.setTcpNoDelay(true);
        near.setTcpNoDelay(true);
        far.connect(target);
    }

    private synchronized void forget(ProxiedConnection relay) {
        relays.remove(relay);
    }

    /** Resets all connections and stops all threads. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        stopListening();
        Set<ProxiedConnection> last = relays();
        last.forEach(ProxiedConnection::reset);
        try {
            acceptor.join();
            for (ProxiedConnection relay : last) {
                relay.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
