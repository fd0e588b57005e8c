package io.quorate.kv;

import io.quorate.api.Bytes;
import java.util.Optional;

/**
 * Size limits, which are the same for every kind of store.
 *
 * @param keyBytesMax the largest key
 * @param valueBytesMax the largest value
 * @param commandBytesMax the largest command as encoded in the log, such as a transaction with its conflict ranges;
 *     large enough for a write of the largest key and value
 */
public record KvLimits(int keyBytesMax, int valueBytesMax, int commandBytesMax) {

    /** The maximum total number of read ranges and write conflict ranges in a transaction. */
    public static final int CONFLICT_RANGES_MAX = 10_000;

    /** The most keys that a transaction's {@link Mutation.DeleteRange}s may remove together. */
    public static final int CLEARED_KEYS_MAX = 10_000;

    /** The maximum total size of the keys and values that a transaction's range deletes may remove. */
    public static final long CLEARED_BYTES_MAX = 16 << 20;

    private static final int COMMAND_BYTES = 2 << 20;

    /** The default limits: 4 KiB per key, 1 MiB per value, and 2 MiB per command. */
    public static final KvLimits DEFAULT = new KvLimits(4 << 10, 1 << 20);

    /** Limits with a command limit of 2 MiB, or more if the largest key and value need it. */
    public KvLimits(int keyBytesMax, int valueBytesMax) {
        this(keyBytesMax, valueBytesMax, Math.toIntExact(Math.max(COMMAND_BYTES, largest(keyBytesMax, valueBytesMax))));
    }

    private static long largest(int keyBytes, int valueBytes) {
        return (long) keyBytes + valueBytes + KvCommandCodec.OVERHEAD_BYTES_MAX;
    }

    public KvLimits {
        if (keyBytesMax < 1 || valueBytesMax < 0) {
            throw new IllegalArgumentException(
                    "key limit " + keyBytesMax + " or value limit " + valueBytesMax + " is out of range");
        }
        if (commandBytesMax < largest(keyBytesMax, valueBytesMax)) {
            throw new IllegalArgumentException(
                    "command limit " + commandBytesMax + " is too small for the largest key and value");
        }
    }

    /** The error of an invalid key; empty if the key is valid. */
    public Optional<KvError> problemWithKey(Bytes key) {
        if (key.isEmpty()) {
            return Optional.of(new KvError.EmptyKey());
        }
        return key.size() > keyBytesMax
                ? Optional.of(new KvError.TooLarge("key", key.size(), keyBytesMax))
                : Optional.empty();
    }

    /** The error of an invalid value; empty if the value is valid. */
    public Optional<KvError> problemWithValue(Bytes value) {
        return value.size() > valueBytesMax
                ? Optional.of(new KvError.TooLarge("value", value.size(), valueBytesMax))
                : Optional.empty();
    }
}
