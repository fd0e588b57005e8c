package io.quorate.bench.stats;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Computes percentiles. */
public final class Percentile {

    private Percentile() {}

    /**
     * The percentile of {@code values} by the nearest-rank method, without interpolation.
     *
     * @param percent more than 0, up to 100
     * @throws IllegalArgumentException if there are no values, or the percentage is out of range
     */
    public static double of(List<Double> values, double percent) {
        if (values.isEmpty() || !(percent > 0 && percent <= 100)) {
            throw new IllegalArgumentException(values.size() + " values have no percentile " + percent);
        }
        List<Double> sorted = new ArrayList<>(values);
        Collections.sort(sorted);
        int rank = (int) Math.ceil(sorted.size() * percent / 100);
        return sorted.get(rank - 1);
    }
}
