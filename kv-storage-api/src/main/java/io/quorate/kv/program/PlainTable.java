package io.quorate.kv.program;

import io.quorate.api.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Private keys of a program, without deadlines and without a count of the keys. A write is cheaper than in a
 * {@link ProgramTable}, since it does not read the old value. A key may be empty.
 *
 * <p>The methods throw as those of a {@link Keyspace} do.
 */
public interface PlainTable {

    /** A step of a {@link #sweep} ends once the values that it has read add up to this many bytes. */
    int SWEEP_BYTES_MAX = 8 << 20;

    Optional<Bytes> get(Bytes key);

    void put(Bytes key, Bytes value);

    /** Removes a key, whether it exists or not. */
    void delete(Bytes key);

    /**
     * Visits keys with their values, while the visitor returns true. The visitor may write or delete the key that it is
     * visiting.
     */
    void scan(Scan scan, BiPredicate<Bytes, Bytes> visitor);

    /** Removes all keys, in a time that does not depend on their number. */
    void clear();

    /**
     * Deletes the first keys of a range. Call it again from {@link KvProgram#wake} to delete a large range in steps.
     *
     * @return the key that the next step begins with; empty if the range has no more keys
     */
    default Optional<Bytes> sweep(Scan scan, int keysMax) {
        List<Bytes> keys = new ArrayList<>();
        List<Bytes> next = new ArrayList<>(1);
        long[] valueBytes = {0};
        scan(scan, (key, value) -> {
            boolean fits = keys.size() < keysMax && valueBytes[0] < SWEEP_BYTES_MAX;
            valueBytes[0] += value.size();
            (fits ? keys : next).add(key);
            return fits;
        });
        keys.forEach(this::delete);
        return next.stream().findFirst();
    }
}
