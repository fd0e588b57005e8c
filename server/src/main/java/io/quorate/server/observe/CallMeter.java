package io.quorate.server.observe;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.v1.ErrorDetail;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;
import org.jspecify.annotations.Nullable;

/** Counts and times the calls of one kind: for metrics since the start, and for plots by second. */
final class CallMeter {

    /** How a call may end. */
    enum Outcome {
        OK,
        /**
         * A transaction had read data that has changed since, or had read at a version that is too
         * old to be kept.
         */
        CONFLICT,
        /** The request is invalid. */
        INVALID,
        /**
         * This node forwarded the call and the leader answered it. The leader's own meter counts
         * how it ended.
         */
        FORWARDED,
        /** The caller was given the leader's address, and retries there. */
        REDIRECTED,
        /** Nothing happened; the caller may retry. */
        REFUSED,
        /** It is unknown whether the call took effect. */
        UNKNOWN,
        /** A bug in the node. */
        FAILED
    }

    private static final long MICROS_MAX = TimeUnit.SECONDS.toMicros(60);

    private static final Duration[] BUCKETS = {
        Duration.ofNanos(100_000),
        Duration.ofNanos(250_000),
        Duration.ofNanos(500_000),
        Duration.ofMillis(1),
        Duration.ofNanos(2_500_000),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(25),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(250),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofMillis(2_500),
        Duration.ofSeconds(5),
        Duration.ofSeconds(10)
    };

    private final Map<Outcome, Timer> timers = new EnumMap<>(Outcome.class);
    private final Recorder micros = new Recorder(MICROS_MAX, 2);
    private final LongAdder failures = new LongAdder();
    private @Nullable Histogram recycled;
    private long failuresSeen;

    CallMeter(MeterRegistry registry, String call) {
        for (Outcome outcome : Outcome.values()) {
            timers.put(
                    outcome,
                    Timer.builder("quorate.kv.calls")
                            .description("Calls of clients, by kind and outcome.")
                            .tag("call", call)
                            .tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
                            .serviceLevelObjectives(BUCKETS)
                            .register(registry));
        }
    }

    /**
     * Records a call that has just ended.
     *
     * @param startNanos its start, by {@link System#nanoTime}
     * @param failure its {@link KvFailure}; null if it succeeded
     */
    void record(long startNanos, @Nullable Throwable failure, boolean isForwarded) {
        long nanos = Math.max(0, System.nanoTime() - startNanos);
        Outcome outcome = failure == null ? Outcome.OK : outcome(KvFailure.of(failure).detail());
        if (isForwarded) {
            outcome = afterForwarding(outcome);
        }
        Objects.requireNonNull(timers.get(outcome)).record(nanos, TimeUnit.NANOSECONDS);
        if (outcome == Outcome.OK) {
            micros.recordValue(Math.min(MICROS_MAX, TimeUnit.NANOSECONDS.toMicros(nanos)));
        } else if (outcome != Outcome.FORWARDED && outcome != Outcome.REDIRECTED) {
            failures.increment();
        }
    }

    private static Outcome outcome(ErrorDetail error) {
        return switch (error.getCode()) {
            case KvErrorCode.CONFLICT, KvErrorCode.TOO_OLD -> Outcome.CONFLICT;
            case KvErrorCode.VERSION_AHEAD,
                    KvErrorCode.SESSION_EXPIRED,
                    KvErrorCode.SEQUENCE_ERROR ->
                    Outcome.INVALID;
            case KvErrorCode.NOT_LEADER ->
                    error.getLeader() == 0 ? Outcome.REFUSED : Outcome.REDIRECTED;
            case KvErrorCode.OUTCOME_UNKNOWN -> Outcome.UNKNOWN;
            case KvErrorCode.INTERNAL -> Outcome.FAILED;
            default ->
                    error.getCode().startsWith(KvErrorCode.INVALID)
                            ? Outcome.INVALID
                            : Outcome.REFUSED;
        };
    }

    /**
     * The outcome to count for a call that this node forwarded. A redirect counts as a refusal
     * here, since it means that the leader could not be reached.
     */
    private static Outcome afterForwarding(Outcome outcome) {
        return switch (outcome) {
            case OK, CONFLICT, INVALID, FORWARDED -> Outcome.FORWARDED;
            case REDIRECTED, REFUSED -> Outcome.REFUSED;
            case UNKNOWN, FAILED -> outcome;
        };
    }

    /** The statistics of the calls that ended since this method last ran. Called by one thread. */
    Interval interval() {
        Histogram histogram = micros.getIntervalHistogram(recycled);
        recycled = histogram;
        long failed = failures.sum();
        Interval interval =
                new Interval(
                        histogram.getTotalCount(),
                        failed - failuresSeen,
                        percentile(histogram, 50),
                        percentile(histogram, 99));
        failuresSeen = failed;
        return interval;
    }

    /**
     * The value at a percentile; 0 for an empty histogram, which the library would otherwise scan
     * to its end.
     */
    private static long percentile(Histogram histogram, double percent) {
        return histogram.getTotalCount() == 0 ? 0 : histogram.getValueAtPercentile(percent);
    }

    /**
     * The calls of an interval.
     *
     * @param done the number that succeeded
     * @param failed the number that failed
     * @param p50Micros the median time of those that succeeded; 0 if none did
     * @param p99Micros the 99th percentile of their times
     */
    record Interval(long done, long failed, long p50Micros, long p99Micros) {}
}
