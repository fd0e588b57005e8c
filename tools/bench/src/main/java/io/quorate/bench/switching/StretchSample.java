package io.quorate.bench.switching;

import io.quorate.bench.cluster.Timeline;
import org.HdrHistogram.Histogram;

/**
 * The measurements of one stretch: a period without an engine change, in which one engine serves the load.
 *
 * @param rate acknowledged writes per second
 * @param pauseMillis the longest time without an acknowledgement
 */
record StretchSample(String engine, double rate, double p50Millis, double p99Millis, double pauseMillis) {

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
