package io.quorate.bench.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.HdrHistogram.Histogram;

/** Records when each acknowledged write began and when it was acknowledged. Thread-safe. */
public final class Timeline {

    private static final long BUCKET_NANOS = 10_000_000;

    /** A period without any acknowledgement. */
    public record Gap(long beginNanos, long endNanos) {
        public long nanos() {
            return endNanos - beginNanos;
        }
    }

    private long[] begun = new long[1024];
    private long[] ended = new long[1024];
    private int size;

    public synchronized void acknowledged(long begunNanos, long endedNanos) {
        if (size == begun.length) {
            begun = Arrays.copyOf(begun, 2 * size);
            ended = Arrays.copyOf(ended, 2 * size);
        }
        begun[size] = begunNanos;
        ended[size] = endedNanos;
        size++;
    }

    synchronized int size() {
        return size;
    }

    /** Moves all records to a new timeline, which can be analyzed without blocking the writers. */
    public synchronized Timeline drain() {
        Timeline past = new Timeline();
        past.begun = begun;
        past.ended = ended;
        past.size = size;
        begun = new long[begun.length];
        ended = new long[ended.length];
        size = 0;
        return past;
    }

    /** The latencies, in nanoseconds, of the writes acknowledged in a period. */
    public synchronized Histogram latencies(long fromNanos, long toNanos) {
        Histogram latencies = new Histogram(3);
        for (int i = 0; i < size; i++) {
            if (ended[i] - fromNanos >= 0 && ended[i] - toNanos < 0) {
                latencies.recordValue(ended[i] - begun[i]);
            }
        }
        return latencies;
    }

    /** The earliest acknowledgement of a write that began at {@code nanos} or later. */
    public synchronized OptionalLong firstBegunFrom(long nanos) {
        long first = Long.MAX_VALUE;
        for (int i = 0; i < size; i++) {
            if (begun[i] - nanos >= 0) {
                first = Math.min(first, ended[i] - nanos);
            }
        }
        return first == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(nanos + first);
    }

    /** The longest time without an acknowledgement within a period. */
    public synchronized Gap longestGap(long fromNanos, long toNanos) {
        long[] ends = Arrays.copyOf(ended, size + 2);
        ends[size] = fromNanos;
        ends[size + 1] = toNanos;
        long[] within = Arrays.stream(ends)
                .map(end -> end - fromNanos)
                .filter(at -> at >= 0 && at <= toNanos - fromNanos)
                .sorted()
                .toArray();
        Gap longest = new Gap(fromNanos, fromNanos);
        for (int i = 1; i < within.length; i++) {
            if (within[i] - within[i - 1] > longest.nanos()) {
                longest = new Gap(fromNanos + within[i - 1], fromNanos + within[i]);
            }
        }
        return longest;
    }

    /**
     * Counts each acknowledged write in its 10 ms bucket. The first bucket begins at {@code originNanos}, which must
     * not be later than any acknowledgement.
     */
    public synchronized void addTo(List<Integer> buckets, long originNanos) {
        for (int i = 0; i < size; i++) {
            int bucket = Math.toIntExact((ended[i] - originNanos) / BUCKET_NANOS);
            while (buckets.size() <= bucket) {
                buckets.add(0);
            }
            buckets.set(bucket, buckets.get(bucket) + 1);
        }
    }

    /** The number of acknowledgements in each bucket of 10 ms of a period. */
    public synchronized List<Integer> buckets(long fromNanos, long toNanos) {
        int[] buckets = new int[(int) Math.max(1, (toNanos - fromNanos) / BUCKET_NANOS)];
        for (int i = 0; i < size; i++) {
            long at = ended[i] - fromNanos;
            if (at >= 0 && at / BUCKET_NANOS < buckets.length) {
                buckets[(int) (at / BUCKET_NANOS)]++;
            }
        }
        return Arrays.stream(buckets).boxed().toList();
    }
}
