package io.quorate.bench.stats;

import com.google.common.math.Quantiles;
import java.util.ArrayList;
import java.util.List;

/**
 * Detects that a rate has leveled off: the medians of the last two windows of readings are within ten per cent of each
 * other. Medians are used so that one outlier does not matter.
 */
public final class Plateau {

    private static final double TOLERANCE = 1.1;

    private final int window;
    private final List<Double> readings = new ArrayList<>();

    /**
     * Creates a detector that compares the last {@code window} readings with the {@code window} readings before them. A
     * short window can mistake slow growth for a plateau.
     */
    public Plateau(int window) {
        this.window = window;
    }

    /** Adds a reading. All readings must cover periods of the same length. */
    public void add(double rate) {
        readings.add(rate);
    }

    /** Whether the rate has leveled off. Always false for a rate of 0. */
    public boolean isReached() {
        int size = readings.size();
        if (size < 2 * window) {
            return false;
        }
        double before = Quantiles.median().compute(readings.subList(size - 2 * window, size - window));
        double last = Quantiles.median().compute(readings.subList(size - window, size));
        return before > 0 && last <= before * TOLERANCE && last * TOLERANCE >= before;
    }
}
