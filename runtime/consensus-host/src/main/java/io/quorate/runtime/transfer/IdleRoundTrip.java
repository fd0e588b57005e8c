package io.quorate.runtime.transfer;

import io.quorate.api.NodeId;
import io.quorate.api.internal.FastestAnswers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The time that a request for a chunk takes if nothing is queued before the link: the fastest answer so far, plus the
 * jitter that busy processors, the disk and the network add. From time to time the transfer measures that jitter, with
 * one small request at a time.
 *
 * <p>A lasting delay counts as idle only once the smallest window has failed to end it, or two transfers would each add
 * to the other's queue without end. Under a delay that comes and goes, {@link #windowBytesMin} keeps a transfer from
 * starving.
 */
final class IdleRoundTrip {

    // Measuring takes a few percent of a transfer's time, on a link of any length.
    private static final int PAUSE_ROUNDS = 100;
    private static final long PAUSE_NANOS = 500_000_000;
    private static final int SAMPLES_MIN = 4;
    private static final long MEASURING_NANOS = 15_000_000;

    /** A transfer keeps one part in this many of its best rate, so as many can share a link. */
    private static final int PARTS = 8;

    /** The jitter may become a queue, so it counts only if this many measurements in a row see it. */
    private static final int JITTERS = 4;

    private final ArrayDeque<Long> jitters = new ArrayDeque<>();
    private final List<Long> samples = new ArrayList<>();
    private final NodeId peer;
    private final FastestAnswers answers;
    private long shortestNanos;

    /** The fastest recent answer to any transfer of this node. */
    private long sharedNanos;

    /** The fastest answer since the last measurement. */
    private long recentNanos = Long.MAX_VALUE;

    private long medianNanos;

    private long jitterNanos;
    private double bestBytesPerNano;
    private boolean isMeasuring;

    /** When the present measurement or pause has begun. */
    private long sinceNanos;

    private int pauseRounds;
    private int smallestRounds;
    private long pauseBytes;

    IdleRoundTrip(NodeId peer, FastestAnswers answers) {
        this.peer = peer;
        this.answers = answers;
    }

    /** 0 before the first answer. */
    long nanos() {
        return Math.min(shortestNanos, sharedNanos) + jitterNanos;
    }

    long windowBytesMin() {
        return (long) (bestBytesPerNano * medianNanos / PARTS);
    }

    /** Whether the transfer must have only one small request open. */
    boolean isMeasuring() {
        return isMeasuring;
    }

    /** @param isSmallest whether the window cannot shrink any further */
    void onRound(long bytes, boolean isSmallest, long nowNanos) {
        smallestRounds += isSmallest ? 1 : 0;
        pauseBytes += bytes;
        if (++pauseRounds >= PAUSE_ROUNDS && nowNanos - sinceNanos >= PAUSE_NANOS) {
            double rate = (double) pauseBytes / (nowNanos - sinceNanos);
            bestBytesPerNano = Math.max(bestBytesPerNano, rate);
            isMeasuring = true;
            sinceNanos = nowNanos;
        }
    }

    void onAnswer(long sentNanos, long nowNanos) {
        long sample = Math.max(1, nowNanos - sentNanos);
        sinceNanos = shortestNanos == 0 ? nowNanos : sinceNanos;
        shortestNanos = shortestNanos == 0 ? sample : Math.min(shortestNanos, sample);
        recentNanos = Math.min(recentNanos, sample);
        sharedNanos = answers.add(peer.value(), sample, nowNanos);
        if (isMeasuring && sentNanos - sinceNanos >= 0) {
            samples.add(sample);
            if (samples.size() >= SAMPLES_MIN && nowNanos - sinceNanos >= MEASURING_NANOS) {
                finish(nowNanos);
            }
        }
    }

    private void finish(long nowNanos) {
        // Only drops count, since the times also rise while other transfers fill the link again.
        long[] drops = IntStream.range(1, samples.size())
                .mapToLong(i -> Math.max(0, samples.get(i - 1) - samples.get(i)))
                .sorted()
                .toArray();
        jitters.addLast(drops[drops.length * 3 / 4]);
        if (jitters.size() > JITTERS) {
            jitters.removeFirst();
        }
        // The least of these drops is a small part of the range of the delays, so it counts twice.
        jitterNanos = jitters.size() == JITTERS ? 2 * Collections.min(jitters) : 0;
        if (smallestRounds > pauseRounds / 2) {
            shortestNanos = recentNanos;
            sharedNanos = recentNanos;
            answers.forget(peer.value());
        }
        Collections.sort(samples);
        medianNanos = samples.get(samples.size() / 2);
        samples.clear();
        isMeasuring = false;
        recentNanos = Long.MAX_VALUE;
        pauseRounds = 0;
        smallestRounds = 0;
        pauseBytes = 0;
        sinceNanos = nowNanos;
    }
}
