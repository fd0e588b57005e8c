package io.quorate.testkit.race;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The measured speed of an engine, in one run or in several together. */
public final class Finish {

    private final List<Long> latencies = new ArrayList<>();
    private final List<Long> gaps = new ArrayList<>();
    private final List<Long> replacements = new ArrayList<>();
    private long requested;
    private long messages;
    private long bytes;
    private long nanos;

    void requested() {
        requested++;
    }

    /** Records the latency of a decided command or a served read. */
    void done(long nanos) {
        latencies.add(nanos);
    }

    /** Records how long a request to replace all voters took to complete. */
    void replaced(long nanos) {
        replacements.add(nanos);
    }

    /** Records the longest pause of a run: the longest time without a decided command or a served read. */
    void gap(long nanos) {
        gaps.add(nanos);
    }

    /** Records the time from a run's first request to its last result. */
    void lasted(long runNanos) {
        nanos += runNanos;
    }

    void sent(int size) {
        messages++;
        bytes += size;
    }

    /** Adds the results of another run. */
    public void add(Finish other) {
        latencies.addAll(other.latencies);
        gaps.addAll(other.gaps);
        replacements.addAll(other.replacements);
        requested += other.requested;
        messages += other.messages;
        bytes += other.bytes;
        nanos += other.nanos;
    }

    /** The share of all commands or reads that completed. */
    public double doneShare() {
        return requested == 0 ? 0 : latencies.size() / (double) requested;
    }

    /** The commands or reads that completed in a second. */
    public double perSecond() {
        return nanos == 0 ? 0 : latencies.size() * 1e9 / nanos;
    }

    /**
     * The given quantile of the latency, in milliseconds: the time from a command to its application on the leader, or
     * from a read to its result. It includes the wait for a leader.
     */
    public double latencyMillis(double quantile) {
        return millis(latencies, quantile);
    }

    /** A quantile, over all runs, of a run's longest pause without progress, in milliseconds. */
    public double gapMillis(double quantile) {
        return millis(gaps, quantile);
    }

    /** How often all voters were replaced. */
    public int replacements() {
        return replacements.size();
    }

    /** The given quantile of the times that it took to replace all voters, in milliseconds. */
    public double replacementMillis(double quantile) {
        return millis(replacements, quantile);
    }

    private static double millis(List<Long> nanos, double quantile) {
        if (nanos.isEmpty()) {
            return Double.NaN;
        }
        List<Long> sorted = new ArrayList<>(nanos);
        Collections.sort(sorted);
        return sorted.get((int) Math.min(sorted.size() - 1, quantile * sorted.size())) / 1e6;
    }

    /** The number of bytes that all nodes sent, per completed command or read. */
    public double bytesPerCommand() {
        return latencies.isEmpty() ? Double.NaN : bytes / (double) latencies.size();
    }

    /** The number of messages that all nodes sent, per completed command or read. */
    public double messagesPerCommand() {
        return latencies.isEmpty() ? Double.NaN : messages / (double) latencies.size();
    }
}
