package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import io.quorate.api.HostPort;
import io.quorate.support.net.BlockingSockets;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One connection attempt of a {@link SocketOutbound}, from dialing until the connection fails. Any thread can abort it,
 * which never blocks and wakes both the sending and the receiving thread.
 */
final class OutboundSocket {

    /** After how many keep-alive intervals without an echo a ping is late. */
    private static final int LATE_INTERVALS = 2;

    private final Link link;
    private final Channel channel;
    private final SocketNetwork.Parts parts;
    private final LocalNode local;
    private final SendQueue queue;
    private final String address;

    /** The send time of the unanswered ping, which also identifies it; 0 if there is none. */
    private final AtomicLong ping = new AtomicLong();

    /**
     * The plain TCP socket. An abort closes this socket, because closing the TLS socket on top of it would wait for the
     * peer. Guarded by this.
     */
    private @Nullable Socket socket;

    /** The race for that socket. Guarded by this. */
    private @Nullable Future<Socket> dialing;

    private volatile @Nullable String failure;
    private volatile boolean isEstablished;

    OutboundSocket(Link link, Channel channel, SocketNetwork.Parts parts, SendQueue queue) {
        this.link = link;
        this.channel = channel;
        this.parts = parts;
        this.local = parts.local();
        this.queue = queue;
        this.address = link.address();
    }

    /**
     * Connects and completes the handshake, within {@code connect_timeout}.
     *
     * @throws ConsensusException if either node refuses the other
     */
    SocketProtocol.Connection connect() throws IOException, InterruptedException {
        long timeout = local.settings().connectTimeoutNanos();
        long deadline = System.nanoTime() + timeout;
        HostPort target = HostPort.parse(address);
        Socket dialed = dial(target);
        Runnable timeOut = () -> abort("no handshake within " + TimeUnit.NANOSECONDS.toMillis(timeout) + " ms");
        Future<?> timer = parts.threads().timer().schedule(timeOut, deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        try {
            SocketProtocol.Connection connection = parts.protocol().connect(dialed, target, link, channel);
            SocketProtocol.HandshakeResponse response = connection.handshake(local.greeting(Optional.of(link.peer())));
            check(response);
            dialed.setSoTimeout(local.readTimeoutMillis(response.greeting()));
            isEstablished = true;
            return connection;
        } finally {
            timer.cancel(false);
        }
    }

    private Socket dial(HostPort target) throws IOException, InterruptedException {
        TransportThreads threads = parts.threads();
        CompletableFuture<Socket> race = link.dial(
                channel,
                target,
                threads.timer(),
                ip -> BlockingSockets.connect(ip, task -> threads.start("dial", task)),
                BlockingSockets::close);
        race.thenAccept(this::own);
        synchronized (this) {
            dialing = race;
            if (failure != null) {
                race.cancel(false);
            }
        }
        try {
            return race.get();
        } catch (ExecutionException | CancellationException e) {
            throw new IOException(e);
        }
    }

    private synchronized void own(Socket dialed) {
        socket = dialed;
        if (failure != null) {
            SocketNetwork.closeQuietly(dialed);
        }
    }

    private void check(SocketProtocol.HandshakeResponse response) {
        boolean secure = local.settings().tls().isPresent();
        Optional<ConsensusError> mismatch = Greeting.refuseCalled(
                local.handshakeFor(response.greeting()), response.greeting(), link.peer(), secure, response.proven());
        if (mismatch.isPresent()) {
            throw mismatch.get().asException();
        }
        if (response.refusal().isPresent()) {
            String why = Greeting.printable(response.refusal().get());
            throw new ConsensusError.Invalid("node " + link.peer() + " refused: " + why).asException();
        }
    }

    /** Sends {@link OutboundState#padding}, and waits until it has arrived. */
    void sendPadding(SocketProtocol.Connection connection, List<Envelope> padding) throws IOException {
        Runnable timeOut = () -> abort("no answer after the handshake");
        Future<?> timer = parts.threads().timer().schedule(timeOut, local.paddingTimeoutNanos(), TimeUnit.NANOSECONDS);
        try {
            long behind = System.nanoTime() | 1;
            connection.send(padding);
            connection.sendKeepalive(behind);
            while (connection.receiveKeepalive() != behind) {
                // An earlier keep-alive.
            }
        } finally {
            timer.cancel(false);
        }
    }

    /** Sends batches from the queue, and keep-alives, until the connection fails. */
    void send(SocketProtocol.Connection connection) throws IOException, InterruptedException {
        NetSettings settings = local.settings();
        long keepaliveDueNanos = System.nanoTime();
        while (failure == null) {
            List<Envelope> batch = queue.take(settings.batchBytesMax(), settings.keepaliveNanos());
            if (!batch.isEmpty()) {
                try {
                    connection.send(batch);
                } catch (IOException e) {
                    link.dropped(batch.size());
                    throw e;
                }
                link.sent(batch);
            }
            long now = System.nanoTime();
            if (batch.isEmpty() || now - keepaliveDueNanos >= 0) {
                keepaliveDueNanos = now + settings.keepaliveNanos();
                connection.sendKeepalive(ping.compareAndSet(0, now | 1) ? now | 1 : 0);
            }
        }
    }

    /** Receives the peer's keep-alives and measures round trips, until the connection fails. */
    void receive(SocketProtocol.Connection connection) {
        long echoNanos = System.nanoTime();
        try {
            while (failure == null) {
                long echo = connection.receiveKeepalive();
                long now = System.nanoTime();
                if (echo != 0 && ping.compareAndSet(echo, 0) && channel == Channel.MESSAGES) {
                    echoNanos = now;
                    link.answered(now - echo);
                } else if (channel == Channel.MESSAGES
                        && now - echoNanos > LATE_INTERVALS * local.settings().keepaliveNanos()) {
                    link.pingIsLate();
                }
            }
        } catch (SocketTimeoutException e) {
            abort("node " + link.peer() + " is silent although the connection is open");
        } catch (IOException e) {
            fail(e);
        } finally {
            abort("the keep-alives of node " + link.peer() + " cannot be read");
        }
    }

    /** Aborts the connection with a description of {@code e}. */
    void fail(Throwable e) {
        if (e instanceof ConsensusException refusal) {
            abort(refusal.error().message());
            return;
        }
        Throwable cause = e;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        String text = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        if (cause instanceof EOFException) {
            text = "it closed the connection";
        }
        abort((isEstablished ? "lost " : "cannot reach ") + address + ": " + text);
    }

    /** Closes the socket. Only the first call has an effect. */
    synchronized void abort(String why) {
        if (failure == null) {
            failure = why;
            if (dialing != null) {
                dialing.cancel(false);
            }
            if (socket != null) {
                SocketNetwork.closeQuietly(socket);
            }
            queue.wake();
        }
    }

    /** The reason that the first {@link #abort} was given. */
    String failure() {
        return Objects.requireNonNull(failure);
    }
}
