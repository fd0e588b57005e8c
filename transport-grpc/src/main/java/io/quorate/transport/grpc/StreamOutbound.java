package io.quorate.transport.grpc;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.quorate.api.Channel;
import io.quorate.api.Envelope;
import io.quorate.support.QueuedOnce;
import io.quorate.transport.net.Link;
import io.quorate.transport.net.Outbound;
import io.quorate.transport.net.OutboundState;
import io.quorate.transport.net.SendQueue;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Outbound} over a gRPC stream, which is reopened after each failure.
 *
 * <p>One event loop owns everything except the queue, and also sends; envelopes that are offered while it writes form
 * the next batch.
 */
final class StreamOutbound implements Outbound {

    private final Link link;
    private final Channel channel;
    private final GrpcContext context;
    private final EventLoop loop;
    private final OutboundState state;
    private final SendQueue queue;
    private final QueuedOnce draining;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final int batchBytesMax;

    /** The open connection, or the attempt in progress; null during the back-off. */
    private @Nullable OutboundConnection connection;

    /**
     * The connection that {@link #close} has closed. It is set before the latch {@link #closed} is counted down, so a
     * thread that awaited the latch may read it.
     */
    private @Nullable OutboundConnection last;

    private @Nullable ScheduledFuture<?> nextAttempt;
    private boolean isClosed;

    /** Whether the peer has called since the last attempt began. */
    private boolean skipsBackoff;

    StreamOutbound(Link link, Channel channel, GrpcContext context) {
        this.link = link;
        this.channel = channel;
        this.context = context;
        this.loop = context.threads().sender(channel);
        this.state = new OutboundState(link, channel, context.node(), Wire::itemBytes);
        this.queue = state.queue();
        this.draining = new QueuedOnce(this::execute, this::drain);
        this.batchBytesMax = Math.min(
                context.settings().batchBytesMax(),
                Wire.batchBytesMax(context.node().limits().payloadBytesMax()));
    }

    // ---- called by any thread ----

    @Override
    public void open() {
        queue.open();
        execute(this::connect);
    }

    @Override
    public boolean offer(Envelope envelope) {
        if (!queue.offer(envelope)) {
            return false;
        }
        draining.request();
        return true;
    }

    @Override
    public int queued() {
        return queue.size();
    }

    @Override
    public void reconnect() {
        execute(() -> {
            closeConnection("the address changed");
            state.onClosed("the address changed");
            connect();
        });
    }

    @Override
    public void nudge() {
        execute(() -> {
            skipsBackoff = true;
            if (nextAttempt != null) {
                connect();
            }
        });
    }

    @Override
    public void close() {
        boolean accepted = execute(() -> {
            isClosed = true;
            last = connection;
            closeConnection("closed");
            state.onClosed("closed");
            closed.countDown();
        });
        if (!accepted) {
            closed.countDown();
        }
    }

    @Override
    public void awaitClosed(long deadlineNanos) {
        try {
            long left = Math.max(0, deadlineNanos - System.nanoTime());
            OutboundConnection ending = closed.await(left, TimeUnit.NANOSECONDS) ? last : null;
            if (ending != null) {
                ending.awaitClosed(deadlineNanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean execute(Runnable task) {
        try {
            loop.execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    // ---- called on the event loop ----

    private void connect() {
        if (isClosed || connection != null) {
            return;
        }
        cancelNextAttempt();
        skipsBackoff = false;
        queue.open();
        OutboundConnection created = new OutboundConnection(this, link, channel, context, loop);
        connection = created;
        created.open();
    }

    /** Called when the handshake has succeeded. Callbacks of replaced connections are ignored. */
    void onConnected(OutboundConnection source) {
        if (source == connection) {
            skipsBackoff = false;
            state.onConnected();
            drain();
        }
    }

    boolean isCurrent(OutboundConnection source) {
        return source == connection;
    }

    /** See {@link OutboundState#padding}. */
    List<Envelope> padding() {
        return state.padding();
    }

    void onReady(OutboundConnection source) {
        if (source == connection) {
            drain();
        }
    }

    /** Called when an attempt has failed or the connection was lost; schedules the next attempt. */
    void onLost(OutboundConnection source, String why) {
        if (source != connection) {
            return;
        }
        closeConnection(why);
        long waitNanos = state.onFailed(why);
        nextAttempt = loop.schedule(this::connect, skipsBackoff ? 0 : waitNanos, TimeUnit.NANOSECONDS);
    }

    private void closeConnection(String why) {
        OutboundConnection previous = connection;
        connection = null;
        if (previous != null) {
            previous.close(why);
        }
        cancelNextAttempt();
    }

    private void cancelNextAttempt() {
        if (nextAttempt != null) {
            nextAttempt.cancel(false);
            nextAttempt = null;
        }
    }

    private void drain() {

        OutboundConnection current = connection;
        while (current != null && current.isReady()) {
            List<Envelope> batch = queue.gather(batchBytesMax);
            if (batch.isEmpty()) {
                return;
            }
            link.sent(batch);
            current.send(batch);
        }
    }
}
