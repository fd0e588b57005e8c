package io.quorate.runtime.generation;

import io.quorate.api.ConsensusEngine;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sums the counters of all generations since this node started, so that no counter decreases at a change of engine.
 * Thread-safe.
 */
final class CounterSums {
    /** The final counters of engines that no longer serve. */
    private final SortedMap<String, Long> retired = new TreeMap<>();

    private @Nullable ConsensusEngine serving;

    synchronized void onServing(ConsensusEngine engine) {
        addServingTo(retired);
        serving = engine;
    }

    synchronized SortedMap<String, Long> sums() {
        SortedMap<String, Long> sums = new TreeMap<>(retired);
        addServingTo(sums);
        return sums;
    }

    private void addServingTo(SortedMap<String, Long> sums) {
        if (serving != null) {
            serving.counters().forEach((name, count) -> sums.merge(name, count, Long::sum));
        }
    }
}
