package io.quorate.micrometer;

import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import io.quorate.support.observe.CallRecorder;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The times of the commands that state machines have executed with one outcome. A {@link Timer} takes one sample at a
 * time, and that costs more than many a command. So this counts for itself, and shows its buckets as counters.
 * Thread-safe.
 */
final class ExecutionTimes {

    /** Those of the timers, and three shorter ones. */
    private static final long[] BOUND_NANOS = LongStream.concat(
                    LongStream.of(CallRecorder.SHORT_EXECUTION_NANOS, 25_000, 50_000, Long.MAX_VALUE),
                    MeterFactory.BUCKETS.stream().mapToLong(Duration::toNanos))
            .sorted()
            .toArray();

    private final List<LongAdder> counts =
            Stream.generate(LongAdder::new).limit(BOUND_NANOS.length).toList();
    private final LongAdder totalNanos = new LongAdder();

    /** @param nanos the time of all those commands */
    void record(int count, long nanos) {
        int bucket = 0;
        while (nanos / count > BOUND_NANOS[bucket]) {
            bucket++;
        }
        counts.get(bucket).add(count);
        totalNanos.add(nanos);
    }

    private long countUpTo(int lastBucket) {
        long sum = 0;
        for (LongAdder count : counts.subList(0, lastBucket + 1)) {
            sum += count.sum();
        }
        return sum;
    }

    List<Meter> bind(MeterFactory meters) {
        List<Meter> bound = new ArrayList<>();
        // As a counter does, it samples the registry, since it holds that object only weakly.
        bound.add(FunctionTimer.builder(
                        meters.prefix() + "execute",
                        meters.registry(),
                        _ -> countUpTo(BOUND_NANOS.length - 1),
                        _ -> totalNanos.doubleValue(),
                        TimeUnit.NANOSECONDS)
                .description("Commands that the state machine has executed here, whoever has submitted them.")
                .tags(meters.tags())
                .register(meters.registry()));
        for (int i = 0; i < BOUND_NANOS.length; i++) {
            int bucket = i;
            bound.add(meters.tagged("le", secondsOf(BOUND_NANOS[i]))
                    .counter(
                            "execute.buckets",
                            "Executed commands that took at most le seconds.",
                            () -> countUpTo(bucket)));
        }
        return bound;
    }

    /** A whole number has a decimal place, as in the buckets of a timer. */
    private static String secondsOf(long nanos) {
        if (nanos == Long.MAX_VALUE) {
            return "+Inf";
        }
        BigDecimal seconds = BigDecimal.valueOf(nanos, 9).stripTrailingZeros();
        return seconds.setScale(Math.max(1, seconds.scale())).toPlainString();
    }
}
