package io.quorate.kv.program;

import io.quorate.api.Bytes;
import java.util.Optional;

/**
 * The keys that a scan visits, and its direction. Use the tightest bounds that you know: until a compaction, a store
 * has to skip over every deleted key between them.
 *
 * @param first the smallest key
 * @param end the smallest key after the range; absent for no end. The range is empty unless it is above {@code first}
 * @param isBackward whether the scan begins at the largest key
 */
public record Scan(Bytes first, Optional<Bytes> end, boolean isBackward) {

    /** The keys from {@code first} on. */
    public static Scan from(Bytes first) {
        return new Scan(first, Optional.empty(), false);
    }

    /** The keys from {@code first} on, and below {@code end}. */
    public static Scan between(Bytes first, Bytes end) {
        return new Scan(first, Optional.of(end), false);
    }

    /** The keys that start with a prefix. */
    public static Scan prefix(Bytes prefix) {
        int size = prefix.size();
        while (size > 0 && prefix.get(size - 1) == (byte) 0xFF) {
            size--;
        }
        if (size == 0) {
            return from(prefix);
        }
        byte[] end = prefix.slice(0, size).toByteArray();
        end[size - 1]++;
        return between(prefix, Bytes.wrap(end));
    }

    /** The same keys, the largest first. */
    public Scan backward() {
        return new Scan(first, end, true);
    }

    /** Whether a key is in the range. */
    public boolean includes(Bytes key) {
        return key.compareTo(first) >= 0 && (end.isEmpty() || key.compareTo(end.get()) < 0);
    }
}
