package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.ConsensusException;
import io.quorate.api.Envelope;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An {@link Outbound} over a blocking socket. One thread connects, sends and reconnects; envelopes that are offered
 * while it writes form the next batch.
 */
final class SocketOutbound implements Outbound {

    private static final Logger LOG = LoggerFactory.getLogger(SocketOutbound.class);

    private final Link link;
    private final Channel channel;
    private final SocketNetwork.Parts parts;
    private final String threadName;
    private final OutboundState state;
    private final SendQueue queue;

    // Guarded by this.
    private @Nullable OutboundSocket current;
    private boolean isClosed;
    private boolean skipsBackoff;

    SocketOutbound(Link link, Channel channel, SocketNetwork.Parts parts) {
        this.link = link;
        this.channel = channel;
        this.parts = parts;
        this.threadName = "to-" + link.peer() + (channel == Channel.BULK ? "-bulk" : "-messages");
        this.state = new OutboundState(link, channel, parts.local(), parts.protocol()::encodedBytesMax);
        this.queue = state.queue();
    }

    // ---- called by any thread ----

    @Override
    public void open() {
        queue.open();
        parts.threads().start(threadName, this::run);
    }

    @Override
    public boolean offer(Envelope envelope) {
        return queue.offer(envelope);
    }

    @Override
    public int queued() {
        return queue.size();
    }

    @Override
    public void reconnect() {
        abort("the address changed");
    }

    @Override
    public synchronized void nudge() {
        skipsBackoff = true;
        notifyAll();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        abort("closed");
    }

    /** Returns at once: {@link TransportThreads#close} waits for the threads. */
    @Override
    public void awaitClosed(long deadlineNanos) {}

    private synchronized void abort(String why) {
        if (current != null) {
            current.abort(why);
        }
        nudge();
    }

    // ---- called by the sending thread ----

    private void run() {
        try {
            for (OutboundSocket socket = next(); socket != null; socket = next()) {
                String why = connectAndSend(socket);
                if (!isClosed()) {
                    backOff(state.onFailed(why));
                }
            }
        } catch (InterruptedException e) {
            // The transport is closing.
        } finally {
            state.onClosed("closed");
        }
    }

    private synchronized boolean isClosed() {
        return isClosed;
    }

    /** Creates the socket for the next connection attempt; null after {@link #close}. */
    private synchronized @Nullable OutboundSocket next() {
        skipsBackoff = false;
        current = isClosed ? null : new OutboundSocket(link, channel, parts, queue);
        return current;
    }

    private synchronized void backOff(long nanos) throws InterruptedException {
        long deadline = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !skipsBackoff; left = deadline - System.nanoTime()) {
            TimeUnit.NANOSECONDS.timedWait(this, left);
        }
    }

    /** Sends until the connection fails, and returns the reason. */
    private String connectAndSend(OutboundSocket socket) throws InterruptedException {
        queue.open();
        try {
            SocketProtocol.Connection connection = socket.connect();
            socket.sendPadding(connection, state.padding());
            state.onConnected();
            parts.threads().start(threadName + "-keepalive", () -> socket.receive(connection));
            socket.send(connection);
        } catch (IOException | ConsensusException e) {
            socket.fail(e);
        } catch (RuntimeException | Error e) {
            // For example, the error thrown when no thread can be started. Fail only this
            // connection attempt, since the next may succeed.
            socket.fail(e);
            if (!isClosed()) {
                LOG.warn("the connection to node {} for {} failed", link.peer(), channel, e);
            }
        } finally {
            socket.abort("closed");
        }
        return socket.failure();
    }
}
