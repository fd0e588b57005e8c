package io.quorate.kv.protocol.meter;

import java.util.Arrays;
import java.util.stream.LongStream;

/** How many of some durations lie in each of fixed buckets, which are about 12 % wide. Immutable. */
public final class Distribution {

    /** The bounds of the buckets from 1 to 10, in thousandths. */
    private static final long[] DECADE = {
        1000, 1100, 1250, 1400, 1600, 1800, 2000, 2250, 2500, 2800, 3200, 3600, 4000, 4500, 5000, 5600, 6400, 7000,
        8000, 9000
    };

    /** The largest nanoseconds of each bucket, from 1 µs to 90 s. One more takes the rest. */
    private static final long[] BOUNDS = LongStream.iterate(1, scale -> scale * 10)
            .limit(8)
            .flatMap(scale -> Arrays.stream(DECADE).map(bound -> bound * scale))
            .toArray();

    static final int BUCKETS = BOUNDS.length + 1;

    public static final Distribution EMPTY = new Distribution(new long[BUCKETS], 0);

    private final long[] counts;
    private final long sumNanos;

    Distribution(long[] counts, long sumNanos) {
        this.counts = counts;
        this.sumNanos = sumNanos;
    }

    static int bucketOf(long nanos) {
        int found = Arrays.binarySearch(BOUNDS, nanos);
        return found >= 0 ? found : -found - 1;
    }

    public long count() {
        return countAtMost(Long.MAX_VALUE);
    }

    public long sumNanos() {
        return sumNanos;
    }

    /** How many are known to be at most this long. That is exact for 1, 2, 2.5, 4, 5 and 8 times a power of ten. */
    public long countAtMost(long nanos) {
        long count = nanos == Long.MAX_VALUE ? counts[BOUNDS.length] : 0;
        for (int i = 0; i < BOUNDS.length && BOUNDS[i] <= nanos; i++) {
            count += counts[i];
        }
        return count;
    }

    /** The upper bound of the bucket at a percentile from 0 to 100; 0 if there are no durations. */
    public long percentileNanos(double percent) {
        long left = (long) Math.ceil(count() * percent / 100);
        for (int i = 0; i < BUCKETS; i++) {
            left -= counts[i];
            if (left <= 0 && counts[i] > 0) {
                return BOUNDS[Math.min(i, BOUNDS.length - 1)];
            }
        }
        return 0;
    }

    public Distribution plus(Distribution other) {
        return combine(other, 1);
    }

    /** The durations that were added since an earlier reading. */
    public Distribution minus(Distribution earlier) {
        return combine(earlier, -1);
    }

    private Distribution combine(Distribution other, int sign) {
        long[] result = new long[BUCKETS];
        Arrays.setAll(result, i -> counts[i] + sign * other.counts[i]);
        return new Distribution(result, sumNanos + sign * other.sumNanos);
    }
}
