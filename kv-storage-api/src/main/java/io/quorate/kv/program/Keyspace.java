package io.quorate.kv.program;

import io.quorate.api.Bytes;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Ordered keys with values and deadlines (expiry times). A key is gone once the group's time reaches its deadline.
 *
 * <p>A write throws a {@link io.quorate.kv.KvException} if the program runs as a query, or if the write exceeds a
 * limit. Every method throws it if the run exceeds the limit of its {@link Work}.
 */
public interface Keyspace {

    /** The deadline of a key that does not expire. */
    long NEVER = Long.MAX_VALUE;

    /**
     * A key that exists.
     *
     * @param deadlineMillis the group's time at which it expires, or {@link #NEVER}
     */
    record Item(Bytes key, Bytes value, long deadlineMillis) {}

    Optional<Item> get(Bytes key);

    /** Sets a key, and removes its deadline. */
    default void put(Bytes key, Bytes value) {
        put(key, value, NEVER);
    }

    /** Sets a key and its deadline. A deadline that has passed removes the key. */
    void put(Bytes key, Bytes value, long deadlineMillis);

    /** Removes a key, whether it exists or not. */
    void delete(Bytes key);

    /**
     * Visits the keys from {@code first} on in order, while the visitor returns true. The visitor may write or delete
     * the key that it is visiting.
     */
    void scan(Bytes first, Predicate<Item> visitor);

    /**
     * Visits keys as {@link #scan(Bytes, Predicate)} does, but within the bounds and in the direction that {@code scan}
     * gives.
     */
    void scan(Scan scan, Predicate<Item> visitor);
}
