package io.quorate.kv.protocol.meter;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Writes metrics in the text format of Prometheus. Each series belongs to the last family. */
public final class MetricsText {

    private final StringBuilder text = new StringBuilder();
    private String name = "";

    /**
     * Begins a family.
     *
     * @param type {@code counter}, {@code gauge} or {@code histogram}
     */
    public MetricsText family(String newName, String type, String help) {
        name = newName;
        text.append("# HELP ").append(name).append(' ').append(help).append('\n');
        text.append("# TYPE ").append(name).append(' ').append(type).append('\n');
        return this;
    }

    public MetricsText value(Map<String, String> labels, double value) {
        return line("", labels, "", Double.toString(value));
    }

    /** Adds a series of a histogram in seconds; see {@link Distribution#countAtMost}. */
    public MetricsText histogram(Map<String, String> labels, Distribution times, List<Long> boundsNanos) {
        for (long bound : boundsNanos) {
            line("_bucket", labels, Double.toString(bound / 1e9), Long.toString(times.countAtMost(bound)));
        }
        String count = Long.toString(times.count());
        line("_bucket", labels, "+Inf", count);
        line("_count", labels, "", count);
        return line("_sum", labels, "", Double.toString(times.sumNanos() / 1e9));
    }

    private MetricsText line(String suffix, Map<String, String> labels, String bound, String value) {
        StringJoiner all = new StringJoiner(",", "{", "}").setEmptyValue("");
        new TreeMap<>(labels).forEach((label, content) -> all.add(label + "=" + quote(content)));
        if (!bound.isEmpty()) {
            all.add("le=" + quote(bound));
        }
        text.append(name).append(suffix).append(all).append(' ').append(value).append('\n');
        return this;
    }

    private static String quote(String content) {
        return '"' + content.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
