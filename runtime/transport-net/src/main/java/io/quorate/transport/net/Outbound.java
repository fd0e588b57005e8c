package io.quorate.transport.net;

import io.quorate.api.Envelope;

/**
 * Sends to one peer on one channel. It has a {@link SendQueue}, reconnects with {@link Backoff} after each failure, and
 * reports to its {@link Link}; {@link OutboundState} combines the three. Any thread can call its methods, and only
 * {@link #awaitClosed} blocks.
 */
public interface Outbound {

    /** Starts to connect. */
    void open();

    /** Queues an envelope; false if the queue is full or closed. */
    boolean offer(Envelope envelope);

    /** The number of queued envelopes. */
    int queued();

    /** Closes the current connection, and connects to the link's current address. */
    void reconnect();

    /** Starts the next connection attempt now, if it is waiting for its back-off. */
    void nudge();

    /** Disconnects permanently. */
    void close();

    /** Waits until the deadline for {@link #close} to complete. */
    void awaitClosed(long deadlineNanos);
}
