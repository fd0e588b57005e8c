package io.quorate.bench.load;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * One reading of counters that only grow.
 *
 * @param counts lacks the costs that are unknown
 */
public record Work(Map<Cost, Long> counts) {

    public static final Work UNKNOWN = new Work(Map.of());

    public Work {
        counts = Map.copyOf(counts);
    }

    public static Work of(Cost cost, long count) {
        return new Work(Map.of(cost, count));
    }

    /** The totals of several nodes or processes. A cost is known only if all of them know it. */
    public static Work sum(List<Work> parts) {
        return parts.stream().reduce(Work::plus).orElse(UNKNOWN);
    }

    private Work plus(Work other) {
        Map<Cost, Long> sums = new EnumMap<>(Cost.class);
        counts.forEach((cost, count) -> {
            Long more = other.counts.get(cost);
            if (more != null) {
                sums.put(cost, count + more);
            }
        });
        return new Work(sums);
    }

    /** This reading, together with one of other costs. */
    public Work and(Work other) {
        Map<Cost, Long> both = new EnumMap<>(Cost.class);
        both.putAll(counts);
        both.putAll(other.counts);
        return new Work(both);
    }

    /** Every cost of one of the operations since an earlier reading; NaN unless both have it. */
    Map<Cost, Double> perOpSince(Work before, double operations) {
        return Cost.each(cost -> {
            Long first = before.counts.get(cost);
            Long last = counts.get(cost);
            return first == null || last == null ? Double.NaN : (last - first) / operations;
        });
    }
}
