package io.quorate.bench.stats;

import java.util.ArrayList;
import java.util.List;

/**
 * Detects that a rate has become flat: the median of the last few readings is within ten per cent
 * of that of the few before. Medians are used so that one outlier does not matter.
 */
public final class Plateau {

    private static final double TOLERANCE = 1.1;

    private final int window;
    private final List<Double> readings = new ArrayList<>();

    /**
     * Compares the last {@code window} readings with as many before; slow growth needs a long
     * window.
     */
    public Plateau(int window) {
        this.window = window;
    }

    /** Adds a reading. All readings must cover periods of the same length. */
    public void add(double rate) {
        readings.add(rate);
    }

    /** Whether the rate is flat by now. A rate of 0 is not. */
    public boolean isReached() {
        int size = readings.size();
        if (size < 2 * window) {
            return false;
        }
        double before = Median.of(readings.subList(size - 2 * window, size - window));
        double last = Median.of(readings.subList(size - window, size));
        return before > 0 && last <= before * TOLERANCE && last * TOLERANCE >= before;
    }
}
