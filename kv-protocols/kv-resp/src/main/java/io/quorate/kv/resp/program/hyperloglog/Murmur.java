package io.quorate.kv.resp.program.hyperloglog;

import io.quorate.api.Bytes;

/** The hash function MurmurHash64A, with the seed that Redis uses for HyperLogLogs. */
final class Murmur {

    private static final long SEED = 0xadc83b19L;
    private static final long MULTIPLIER = 0xc6a4a7935bd1e995L;
    private static final int SHIFT = 47;

    private Murmur() {}

    static long hash(Bytes element) {
        long hash = SEED ^ (element.size() * MULTIPLIER);
        int tail = element.size() - element.size() % Long.BYTES;
        for (int at = 0; at < tail; at += Long.BYTES) {
            long block = Long.reverseBytes(element.getLong(at));
            hash = (hash ^ (fold(block * MULTIPLIER) * MULTIPLIER)) * MULTIPLIER;
        }
        if (tail < element.size()) {
            for (int at = tail; at < element.size(); at++) {
                hash ^= Byte.toUnsignedLong(element.get(at)) << (Byte.SIZE * (at - tail));
            }
            hash *= MULTIPLIER;
        }
        return fold(fold(hash) * MULTIPLIER);
    }

    private static long fold(long bits) {
        return bits ^ (bits >>> SHIFT);
    }
}
