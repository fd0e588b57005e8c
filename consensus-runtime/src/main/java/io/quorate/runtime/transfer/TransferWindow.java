package io.quorate.runtime.transfer;

import java.util.ArrayDeque;

/**
 * Decides how far ahead the receiver of a snapshot requests bytes: by twice what has arrived within
 * the last round trip. So the stream fills a link of any length, but only a short queue builds
 * before a thin one. The round trip is the wait for the first chunk, which includes the sender's
 * disk.
 *
 * <p>Invariant: another request is due only while at most {@link #AHEAD_BYTES_MAX} are outstanding.
 */
public final class TransferWindow {

    /** Bounds the bytes in flight, beside those of one request. */
    public static final long AHEAD_BYTES_MAX = 16 << 20;

    private record Arrival(long nanos, int bytes) {}

    private final long size;
    private final ArrayDeque<Arrival> recent = new ArrayDeque<>();
    private long recentBytes;
    private long received;
    private long requested;
    private long firstRequestNanos;
    private long roundTripNanos = -1;

    /**
     * @param received how many of the snapshot's {@code size} bytes are there already
     */
    public TransferWindow(long size, long received) {
        this.size = size;
        this.received = received;
        this.requested = received;
    }

    /** The offset of the next chunk. */
    public long received() {
        return received;
    }

    /** Whether all requested bytes have arrived. */
    public boolean isEmpty() {
        return requested == received;
    }

    /** Whether another request is due. */
    public boolean hasRoom() {
        return requested < size
                && requested - received <= Math.min(AHEAD_BYTES_MAX, 2 * recentBytes);
    }

    /** Records the next request, for this many bytes, and returns its offset. */
    public long request(int bytes, long nowNanos) {
        long offset = requested;
        requested = Math.min(size, requested + bytes);
        firstRequestNanos = roundTripNanos < 0 ? nowNanos : firstRequestNanos;
        return offset;
    }

    /** Records the arrival of the next chunk. */
    public void onChunk(int bytes, long nowNanos) {
        received += bytes;
        requested = Math.max(requested, received);
        roundTripNanos = roundTripNanos < 0 ? nowNanos - firstRequestNanos : roundTripNanos;
        recent.addLast(new Arrival(nowNanos, bytes));
        recentBytes += bytes;
        while (nowNanos - recent.getFirst().nanos > roundTripNanos) {
            recentBytes -= recent.removeFirst().bytes;
        }
    }

    /** Forgets the outstanding requests, whose bytes are lost, and starts small again. */
    public void onLoss() {
        requested = received;
        recent.clear();
        recentBytes = 0;
    }
}
