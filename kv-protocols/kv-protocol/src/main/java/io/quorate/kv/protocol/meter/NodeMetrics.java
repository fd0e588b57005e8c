package io.quorate.kv.protocol.meter;

import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * One reading of a node's own metrics.
 *
 * @param samples its counters and gauges, by their names at {@code /metrics}
 * @param logSyncs the times that it took to make records of the log durable
 * @param applies the times that it took to apply commands and write them to the store
 * @param failedWrites the writes of clients of all protocols that were refused, failed, or have an unknown outcome
 */
public record NodeMetrics(List<Sample> samples, Distribution logSyncs, Distribution applies, long failedWrites) {

    public static final NodeMetrics NONE = new NodeMetrics(List.of(), Distribution.EMPTY, Distribution.EMPTY, 0);

    public record Sample(String name, Map<String, String> labels, double value) {}

    public List<Sample> named(String name) {
        return samples.stream().filter(sample -> sample.name().equals(name)).toList();
    }

    /** The sum of a metric's series; empty if it has none. */
    public OptionalDouble value(String name) {
        return named(name).stream().mapToDouble(Sample::value).reduce(Double::sum);
    }
}
