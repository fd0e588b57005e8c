package io.quorate.bench.switching;

import io.quorate.bench.failover.Timeline;
import org.HdrHistogram.Histogram;

/**
 * An engine under load while no change is under way.
 *
 * @param engine its name
 * @param rate acknowledged writes a second
 * @param p50Millis the latency that half of the writes did not exceed
 * @param p99Millis the latency that 99 of a hundred did not exceed
 * @param pauseMillis the longest time in which no write was acknowledged
 */
public record StretchSample(
        String engine, double rate, double p50Millis, double p99Millis, double pauseMillis) {

    static StretchSample of(String engine, Timeline timeline, long fromNanos, long toNanos) {
        Histogram latencies = timeline.latencies(fromNanos, toNanos);
        return new StretchSample(
                engine,
                latencies.getTotalCount() * 1e9 / (toNanos - fromNanos),
                latencies.getValueAtPercentile(50) / 1e6,
                latencies.getValueAtPercentile(99) / 1e6,
                timeline.longestGap(fromNanos, toNanos).nanos() / 1e6);
    }
}
