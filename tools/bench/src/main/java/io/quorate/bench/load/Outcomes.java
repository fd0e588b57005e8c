package io.quorate.bench.load;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import org.HdrHistogram.AtomicHistogram;
import org.HdrHistogram.Histogram;

/** Counts the outcomes of a load, and records latencies once that is switched on. Thread-safe. */
public final class Outcomes {

    private static final long LATENCY_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    /**
     * Limits the distinct failure reasons that are kept. A reason may contain a number, so every failure could have a
     * different one.
     */
    private static final int REASONS_MAX = 4;

    private final LongAdder done = new LongAdder();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder unknown = new LongAdder();
    private final LongAdder failures = new LongAdder();
    private final Histogram latencies = new AtomicHistogram(LATENCY_NANOS_MAX, 3);
    private final Map<String, LongAdder> reasons = new ConcurrentHashMap<>();
    private volatile boolean recording;

    public void add(Outcome outcome, long latencyNanos) {
        if (outcome.isDone()) {
            done.increment();
            if (outcome.equals(Outcome.REJECTED)) {
                rejected.increment();
            }
            if (recording) {
                latencies.recordValue(Math.max(1, Math.min(LATENCY_NANOS_MAX, latencyNanos)));
            }
            return;
        }
        if (outcome.status() == Outcome.Status.UNKNOWN) {
            unknown.increment();
        }
        String reason = outcome.message();
        boolean fits = reasons.containsKey(reason) || reasons.size() < REASONS_MAX;
        reasons.computeIfAbsent(fits ? reason : "other reasons", absent -> new LongAdder())
                .increment();
        failures.increment();
    }

    public void startRecording() {
        recording = true;
    }

    public long done() {
        return done.sum();
    }

    /** The share of {@link #done} that the state machine has rejected. */
    public double rejectedShare() {
        return (double) rejected.sum() / Math.max(1, done());
    }

    public long unknown() {
        return unknown.sum();
    }

    /** The number of operations that were refused or have an unknown outcome. */
    public long failures() {
        return failures.sum();
    }

    /** The reasons of the failures; if there are several, each with its count. */
    public String failureReasons() {
        Map<String, LongAdder> sorted = new TreeMap<>(reasons);
        if (sorted.size() <= 1) {
            return sorted.isEmpty()
                    ? "nothing failed"
                    : sorted.keySet().iterator().next();
        }
        return sorted.entrySet().stream()
                .map(reason -> reason.getValue() + " × " + reason.getKey())
                .collect(Collectors.joining("; "));
    }

    /** The recorded latencies of successful operations, in nanoseconds. */
    public Histogram latencies() {
        return latencies;
    }
}
