package io.quorate.testkit.sim;

import java.util.Locale;

/** The statistics of one simulated world, or the sum over many. */
// Counting is on the hot path, so the counts are in an array that is indexed by ordinal.
@SuppressWarnings("EnumOrdinal")
public final class SimStats {

    private final long[] counts = new long[Metric.values().length];
    private long seeds;
    private long virtualNanos;
    private long realNanos;
    private long cpuNanos;

    public long get(Metric metric) {
        return counts[metric.ordinal()];
    }

    /** The number of worlds. */
    public long seeds() {
        return seeds;
    }

    /** The virtual time that passed in the simulated worlds that these statistics cover. */
    public long virtualNanos() {
        return virtualNanos;
    }

    /** The real time that it took to run the simulated worlds that these statistics cover. */
    public long realNanos() {
        return realNanos;
    }

    /**
     * The processor time that it took to run the simulated worlds that these statistics cover, or the real time if the
     * JVM cannot measure processor time.
     */
    public long cpuNanos() {
        return cpuNanos;
    }

    /** The virtual hours that one processor simulates in a minute. */
    public double virtualHoursPerMinute() {
        return cpuNanos == 0 ? 0 : virtualNanos / 60.0 / cpuNanos;
    }

    /** The events that one processor simulates in a second. */
    public double eventsPerSecond() {
        return cpuNanos == 0 ? 0 : get(Metric.EVENTS) * 1e9 / cpuNanos;
    }

    /** Adds the statistics of other worlds. */
    public void add(SimStats other) {
        seeds += other.seeds;
        virtualNanos += other.virtualNanos;
        realNanos += other.realNanos;
        cpuNanos += other.cpuNanos;
        for (int i = 0; i < counts.length; i++) {
            counts[i] += other.counts[i];
        }
    }

    void count(Metric metric) {
        counts[metric.ordinal()]++;
    }

    void count(Metric metric, long times) {
        counts[metric.ordinal()] += times;
    }

    void finish(long virtual, long real, long cpu) {
        seeds++;
        virtualNanos += virtual;
        realNanos += real;
        cpuNanos += cpu;
    }

    /** A readable summary: the simulated time, the speed, and all counts that are not zero. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        text.append(String.format(
                Locale.ROOT,
                "seeds %d, virtual hours %.2f, real seconds %.1f, of one processor %.1f"
                        + " (%.1f virtual hours a minute, %.0f events/s)",
                seeds,
                virtualNanos / 3.6e12,
                realNanos / 1e9,
                cpuNanos / 1e9,
                virtualHoursPerMinute(),
                eventsPerSecond()));
        for (Metric metric : Metric.values()) {
            if (get(metric) != 0) {
                text.append(String.format(Locale.ROOT, "%n  %-24s %,d", metric.label(), get(metric)));
            }
        }
        return text.toString();
    }
}
