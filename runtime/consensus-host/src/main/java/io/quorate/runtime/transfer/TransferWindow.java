package io.quorate.runtime.transfer;

import java.util.ArrayDeque;

/**
 * Decides how far ahead the receiver of a snapshot requests bytes, and in what pieces. The window holds what the link
 * carries in one {@link IdleRoundTrip}, and in a short extra time. So the transfer fills a link of any length, and the
 * log waits for about that extra time behind it.
 *
 * <p>The link's rate is measured in rounds. A round is the bytes that are open at one time, and its rate is that at
 * which they arrive, from the moment when the first could have.
 */
final class TransferWindow {

    /** The extra time is a quarter of the round trip, but at least this. */
    private static final long QUEUE_NANOS_MIN = 1_000_000;

    private static final int REQUEST_BYTES_MIN = 4 << 10;

    private static final long BYTES_MIN = 2 * REQUEST_BYTES_MIN;

    /**
     * One fast round may be a shaper's burst, so the window grows by little at first, and by more with each such round
     * in a row. A new window starts at the fastest growth.
     */
    private static final double GROWTH_MIN = 1.25;

    private static final double GROWTH_MAX = 16;

    /** The factor by which each fast round raises the growth. */
    private static final double GROWTH_STEP = 1.1;

    private record Request(long offset, long nanos) {}

    /** The bytes from {@code from} up to {@code to}, which could arrive from this time on. */
    private record Round(long from, long to, long startNanos) {}

    private final IdleRoundTrip roundTrip;

    /** The requests whose first byte has not arrived. */
    private final ArrayDeque<Request> open = new ArrayDeque<>();

    private long received;
    private long requested;
    private long bytes = 8 * REQUEST_BYTES_MIN;
    private int requestBytes = REQUEST_BYTES_MIN;
    private double growth = GROWTH_MAX;

    /** One slow round may be a node's pause, so only further ones halve the window. */
    private boolean wasSlow;

    private Round round = new Round(0, 0, 0);

    /** When bytes last arrived, or were requested with none open. */
    private long arrivalNanos;

    /** The fastest answer of the present round. */
    private long fastestNanos = Long.MAX_VALUE;

    /** @param received how many of the snapshot's bytes are there already */
    TransferWindow(long received, IdleRoundTrip roundTrip) {
        this.roundTrip = roundTrip;
        this.received = received;
        this.requested = received;
    }

    /** The offset of the next request. */
    long requested() {
        return requested;
    }

    /** Whether all requested bytes have arrived. */
    boolean isEmpty() {
        return requested == received;
    }

    /** Whether another request is due. */
    boolean hasRoom() {
        return roundTrip.isMeasuring() ? isEmpty() : requested - received < bytes;
    }

    /** The size that the next request should have. */
    int requestBytes() {
        return roundTrip.isMeasuring() ? REQUEST_BYTES_MIN : requestBytes;
    }

    /** Records the next request, for this many bytes, and returns its offset. */
    long request(int size, long nowNanos) {
        arrivalNanos = isEmpty() ? nowNanos : arrivalNanos;
        open.addLast(new Request(requested, nowNanos));
        requested += size;
        return requested - size;
    }

    /** Records that all bytes before {@code end} have arrived. */
    void onReceived(long end, long nowNanos) {
        if (end == received) {
            return;
        }
        long sentNanos = open.isEmpty() ? arrivalNanos : open.getFirst().nanos;
        while (!open.isEmpty() && open.getFirst().offset < end) {
            long nanos = open.removeFirst().nanos;
            roundTrip.onAnswer(nanos, nowNanos);
            fastestNanos = Math.min(fastestNanos, nowNanos - nanos);
        }
        if (round.to <= received && !roundTrip.isMeasuring() && roundTrip.nanos() > 0) {
            // The round begins when its first bytes were due, unless the link was still busy then.
            long lateNanos = Math.max(0, nowNanos - sentNanos - roundTrip.nanos());
            round = new Round(received, requested, nowNanos - Math.min(lateNanos, nowNanos - arrivalNanos));
        }
        if (received < round.to && round.to <= end) {
            resize((round.to - round.from) / (double) Math.max(1, nowNanos - round.startNanos));
            roundTrip.onRound(round.to - round.from, bytes == bytesMin(), nowNanos);
        }
        received = end;
        requested = Math.max(requested, end);
        arrivalNanos = nowNanos;
    }

    private void resize(double bytesPerNano) {
        long queueNanos = Math.max(QUEUE_NANOS_MIN, roundTrip.nanos() / 4);
        long nanos = roundTrip.nanos() + queueNanos;
        double factor = bytesPerNano * nanos / bytes;
        if (fastestNanos > nanos && fastestNanos < Long.MAX_VALUE) {
            // Even the fastest answer has waited too long, so others share the link and its rate.
            factor = Math.min(factor, (double) nanos / fastestNanos);
        }
        fastestNanos = Long.MAX_VALUE;
        double factorMin = wasSlow ? 0.5 : 1 / GROWTH_MIN;
        bytes = (long) (bytes * Math.max(factorMin, Math.min(growth, factor)));
        bytes = Math.max(bytes, bytesMin());
        wasSlow = factor < 1 / GROWTH_MIN;
        growth = factor < GROWTH_MIN ? GROWTH_MIN : Math.min(GROWTH_MAX, GROWTH_STEP * growth);
        // A chunk reaches the link at once, so it must be shorter than the extra time.
        double size = (double) bytes * queueNanos / nanos / 2;
        requestBytes = (int) Math.max(REQUEST_BYTES_MIN, Math.min(ChunkRange.BYTES_MAX, size));
    }

    private long bytesMin() {
        return Math.max(BYTES_MIN, roundTrip.windowBytesMin());
    }

    /** Forgets the open requests, so that their bytes are requested again. */
    void restart() {
        requested = received;
        open.clear();
        round = new Round(0, 0, 0);
    }

    /** As {@link #restart}, with half the window, since a queue may have overflowed. */
    void onLoss() {
        restart();
        bytes = Math.max(BYTES_MIN, bytes / 2);
        growth = GROWTH_MIN;
    }
}
