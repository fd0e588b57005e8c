package io.quorate.bench.load;

import io.quorate.api.Bytes;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;

/** Payloads that no transport or store can compress. */
public final class Noise {

    private static final byte[] BYTES = new byte[4 << 20];

    static {
        new Random(1).nextBytes(BYTES);
    }

    private Noise() {}

    /** A slice of shared random bytes, at a random offset. */
    public static Bytes ofSize(int size) {
        return Bytes.wrap(BYTES, ThreadLocalRandom.current().nextInt(BYTES.length - size + 1), size);
    }
}
