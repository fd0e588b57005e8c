package io.quorate.kv;

/**
 * The approximate size of a store.
 *
 * @param keys the number of keys; an estimate if the store is on disk
 * @param bytes the size of keys and values, in memory or on disk
 */
public record StoreSize(long keys, long bytes) {

    /** The size of an empty store. */
    public static final StoreSize NONE = new StoreSize(0, 0);

    /** The sum of this size and {@code other}. */
    public StoreSize plus(StoreSize other) {
        return new StoreSize(keys + other.keys, bytes + other.bytes);
    }
}
