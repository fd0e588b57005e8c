package io.quorate.runtime.core;

/**
 * Internal. How many bytes of the log may be on their way over one link: as many as the link delivers in two round
 * trips and three heartbeat intervals. So the log fills a link of any length, and other messages wait behind it for
 * about one round trip and those intervals.
 *
 * <p>Bytes that arrive within that time can only widen the window, since the sender may have had no more to send. Bytes
 * that arrive later can only narrow it.
 *
 * @hidden
 */
public final class LinkWindow {

    private static final long BYTES_MIN = 8 << 10;

    /** The window before anything is known about the link. */
    private static final long FIRST_BYTES = 128 << 10;

    /** A reply may wait for a slow sync, and the arrival then shows only at the next heartbeat. */
    private static final int QUEUE_HEARTBEATS = 3;

    /** Several messages share the window, so that the link is busy while a reply travels. */
    private static final int MESSAGES_MIN = 4;

    private final long queueTicks;
    private long roundTripTicks;
    private long bytes = FIRST_BYTES;

    public LinkWindow(int heartbeatTicks) {
        this.queueTicks = (long) QUEUE_HEARTBEATS * heartbeatTicks;
    }

    /** The size of the window. A larger command may still be sent if nothing else is on its way. */
    public long bytes() {
        return bytes;
    }

    /** The most bytes that a message should have, unless it has only one entry. */
    public long messageBytesMax() {
        return bytes / MESSAGES_MIN;
    }

    /**
     * Records that a message has arrived.
     *
     * @param aheadBytes the bytes that were on their way when the message was sent
     * @param ticks the time from the sending of the message to its reply
     * @param measuredTicks the link's round trip, as the transport had measured it before that
     */
    public void onDelivered(long messageBytes, long aheadBytes, long ticks, int measuredTicks) {
        // The transport's pings may wait behind the log too. A window that took that wait for the
        // length of the link would lengthen its own queue again and again. So only a message that
        // had little ahead of it can show that the link has become longer.
        long shownTicks = Math.min(ticks, measuredTicks);
        if (aheadBytes < BYTES_MIN || shownTicks < roundTripTicks) {
            roundTripTicks = shownTicks;
        }
        long allowedTicks = 2 * roundTripTicks + queueTicks;
        // The clock counts whole ticks, so up to one more may have passed.
        long fitting = (aheadBytes + messageBytes) * allowedTicks / (ticks + 1);
        if (ticks < allowedTicks) {
            bytes = Math.max(bytes, fitting);
        } else {
            bytes = Math.clamp(fitting, BYTES_MIN, bytes);
        }
    }
}
