package io.quorate.kv.protocol.meter;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** Collects a {@link Distribution}, without a lock. Thread-safe. */
public final class Durations {

    private final AtomicLongArray counts = new AtomicLongArray(Distribution.BUCKETS);
    private final LongAdder sumNanos = new LongAdder();

    public void record(long nanos) {
        counts.incrementAndGet(Distribution.bucketOf(nanos));
        sumNanos.add(nanos);
    }

    public Distribution read() {
        long[] copy = new long[Distribution.BUCKETS];
        Arrays.setAll(copy, counts::get);
        return new Distribution(copy, sumNanos.sum());
    }
}
