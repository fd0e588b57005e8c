package io.quorate.micrometer;

import io.micrometer.core.instrument.Meter;
import io.quorate.api.Concern;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The gauges of concerns: their number, and that of each kind. Kinds are not known beforehand, so the gauge of one is
 * added when a read of the number first meets it, and then stays.
 */
final class ConcernMeters {

    private final MeterFactory meters;
    private final Supplier<Map<String, Long>> byKind;
    private final Set<String> seen = ConcurrentHashMap.newKeySet();
    private final KeyedMeters<String> kinds;
    private final Meter all;

    ConcernMeters(MeterFactory meters, Supplier<Map<String, Long>> byKind) {
        this.meters = meters;
        this.byKind = byKind;
        this.kinds = new KeyedMeters<>(meters.registry(), this::bindKind);
        this.all = meters.gauge("concerns.all", "The problems that need a person.", this::count);
    }

    static Map<String, Long> countByKind(List<Concern> concerns) {
        return concerns.stream().collect(Collectors.groupingBy(Concern::kind, Collectors.counting()));
    }

    private double count() {
        Map<String, Long> present = byKind.get();
        if (seen.addAll(present.keySet())) {
            // A registry may hold locks of its own while it reads a meter.
            ForkJoinPool.commonPool().execute(() -> kinds.add(present.keySet()));
        }
        return present.values().stream().mapToLong(Long::longValue).sum();
    }

    private List<Meter> bindKind(String kind) {
        return List.of(meters.tagged("kind", kind)
                .gauge(
                        "concerns",
                        "The problems of this kind that need a person.",
                        () -> byKind.get().getOrDefault(kind, 0L)));
    }

    void close() {
        meters.registry().remove(all);
        kinds.close();
    }
}
