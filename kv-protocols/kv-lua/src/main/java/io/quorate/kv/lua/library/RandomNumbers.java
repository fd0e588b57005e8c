package io.quorate.kv.lua.library;

import io.quorate.kv.lua.vm.Call;
import java.util.function.LongSupplier;

/** The generator of {@code math.random}. It is POSIX's {@code lrand48}, so it gives the same numbers as Redis. */
final class RandomNumbers {

    private static final long MULTIPLIER = 0x5DEECE66DL;
    private static final long INCREMENT = 0xB;
    private static final long MASK = (1L << 48) - 1;
    private static final long UNSEEDED = -1;

    private final LongSupplier defaultSeed;
    private long state = UNSEEDED;

    RandomNumbers(LongSupplier defaultSeed) {
        this.defaultSeed = defaultSeed;
    }

    static RandomNumbers of(Call call) {
        return call.machine().attached(RandomNumbers.class);
    }

    void seed(int seed) {
        state = Integer.toUnsignedLong(seed) << 16 | 0x330E;
    }

    /** A number from 0 (inclusive) to 1 (exclusive). */
    double next() {
        if (state == UNSEEDED) {
            state = defaultSeed.getAsLong() & MASK;
        }
        state = (state * MULTIPLIER + INCREMENT) & MASK;
        return (double) ((state >>> 17) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
    }
}
