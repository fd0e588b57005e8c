package io.quorate.bench.server;

import io.quorate.bench.command.Checks;
import java.util.Locale;
import java.util.Random;

/** The keys that a load uses. A count of 0 selects a default that depends on the size of the values. */
record Keys(int count, Distribution distribution) {

    static final Keys DEFAULT = new Keys(0, Distribution.UNIFORM);

    private static final int COUNT_MAX = 1_000_000_000;
    private static final int DEFAULT_MAX = 200_000;
    private static final int DEFAULT_MIN = 16;

    /** Limits the total size of the values by default, so that large values do not fill the disk. */
    private static final int DEFAULT_BYTES_MAX = 256 << 20;

    /** The value 1 - s, where s is the Zipfian exponent: 0.99, as in YCSB. */
    private static final double FLATNESS = 0.01;

    /** How often each key is used. */
    enum Distribution {
        UNIFORM,
        /** A key is used about in inverse proportion to its rank. */
        ZIPFIAN
    }

    Keys {
        Checks.require(count >= 0 && count <= COUNT_MAX, "--keys " + count + " is not between 1 and " + COUNT_MAX);
    }

    /** The number of keys with values of this size. */
    int countFor(int valueBytes) {
        return count > 0 ? count : Math.max(DEFAULT_MIN, Math.min(DEFAULT_MAX, DEFAULT_BYTES_MAX / valueBytes));
    }

    /** Draws the number of a key, from 0 up to but excluding {@link #countFor}. */
    int next(int valueBytes, Random random) {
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

    /** Describes the keys and values in one line of progress output. */
    String describe(int valueBytes) {
        return "new values of "
                + valueBytes
                + " B for "
                + countFor(valueBytes)
                + " keys, "
                + distribution.name().toLowerCase(Locale.ROOT);
    }
}
