package io.quorate.bench.engine;

import java.util.Locale;
import java.util.Random;

/**
 * The keys of a load on servers.
 *
 * @param count how many there are; 0 for the default, which depends on the size of the values
 * @param distribution how often each is used
 */
public record Keys(int count, Distribution distribution) {

    public static final Keys DEFAULT = new Keys(0, Distribution.UNIFORM);

    private static final int COUNT_MAX = 1_000_000_000;
    private static final int DEFAULT_MAX = 200_000;
    private static final int DEFAULT_MIN = 16;

    /** Of the default number of values together, so that large ones do not fill a disk. */
    private static final int DEFAULT_BYTES_MAX = 256 << 20;

    /** One minus the exponent of the skew, which is YCSB's 0.99. */
    private static final double FLATNESS = 0.01;

    /** How often each key is used. */
    public enum Distribution {
        UNIFORM,
        /** About in inverse proportion to its rank. */
        ZIPFIAN
    }

    public Keys {
        OptionRules.require(
                count >= 0 && count <= COUNT_MAX,
                "--keys " + count + " is not between 1 and " + COUNT_MAX);
    }

    /** The number of keys with values of this size. */
    public int countFor(int valueBytes) {
        return count > 0
                ? count
                : Math.max(DEFAULT_MIN, Math.min(DEFAULT_MAX, DEFAULT_BYTES_MAX / valueBytes));
    }

    /** The number of a random key, below {@link #countFor}. */
    public int next(int valueBytes, Random random) {
        int keys = countFor(valueBytes);
        return switch (distribution) {
            case UNIFORM -> random.nextInt(keys);
            case ZIPFIAN -> {
                // The inverse of the power law's cumulative distribution.
                double area = random.nextDouble() * (Math.pow(keys + 1.0, FLATNESS) - 1);
                yield Math.min(keys - 1, (int) Math.pow(1 + area, 1 / FLATNESS) - 1);
            }
        };
    }

    /** The load on values of this size, for people. */
    public String describe(int valueBytes) {
        return "new values of "
                + valueBytes
                + " B for "
                + countFor(valueBytes)
                + " keys, "
                + distribution.name().toLowerCase(Locale.ROOT);
    }
}
