package io.quorate.runtime.core;

import java.util.ArrayDeque;

/**
 * Internal. The messages with entries that a leader has sent to one peer, and that may still be on the link. The leader
 * keeps them within a {@link LinkWindow}.
 *
 * <p>The leader numbers its messages, and each reply repeats a number. A reply shows that its message and all earlier
 * ones have left the link, whether they have arrived or were lost. So the reply to a heartbeat makes room, and neither
 * a loss nor the peer's disk holds the queue up.
 *
 * @hidden
 */
public final class LinkQueue {

    private record Sent(long sequence, long tick, long bytes, long aheadBytes, int roundTripTicks) {}

    /** Further messages join the newest record, so that a dead peer costs little memory. */
    private static final int RECORDS_MAX = 4_096;

    private final LinkWindow window;
    private final ArrayDeque<Sent> open = new ArrayDeque<>();
    private long openBytes;

    public LinkQueue(int heartbeatTicks) {
        this.window = new LinkWindow(heartbeatTicks);
    }

    /** Whether another message with entries may be sent. */
    public boolean hasRoom() {
        return openBytes < window.bytes();
    }

    /** See {@link LinkWindow#messageBytesMax}. */
    public long messageBytesMax() {
        return window.messageBytesMax();
    }

    /**
     * Records a message. Sequence numbers must not fall.
     *
     * @param roundTripTicks the link's round trip, as the transport measures it
     */
    public void onSent(long sequence, long bytes, long nowTick, int roundTripTicks) {
        long joinedBytes = open.size() < RECORDS_MAX ? 0 : open.removeLast().bytes;
        long aheadBytes = openBytes - joinedBytes;
        open.addLast(new Sent(sequence, nowTick, joinedBytes + bytes, aheadBytes, roundTripTicks));
        openBytes += bytes;
    }

    /** Records the peer's reply to a message of any kind. */
    public void onReply(long sequence, long nowTick) {
        Sent newest = null;
        while (!open.isEmpty() && open.getFirst().sequence <= sequence) {
            newest = open.removeFirst();
            openBytes -= newest.bytes;
        }
        if (newest != null) {
            window.onDelivered(newest.bytes, newest.aheadBytes, nowTick - newest.tick, newest.roundTripTicks);
        }
    }
}
