package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Hashes keys for tables in memory. Each process has its own seed, so that clients cannot choose keys that collide; no
 * result may depend on a hash. Internal.
 *
 * @hidden
 */
public final class KeyHash {

    private static final long SEED = ThreadLocalRandom.current().nextLong();
    private static final long ODD_FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private KeyHash() {}

    /**
     * The hash of a key.
     *
     * @param family tells equal keys of different column families apart
     */
    public static int of(long family, Bytes key) {
        long hash = SEED + family;
        for (int i = 0; i < key.size(); i++) {
            hash = (hash + key.get(i)) * ODD_FACTOR;
            hash ^= hash >>> Integer.SIZE;
        }
        return (int) hash;
    }
}
