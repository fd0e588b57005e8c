package io.quorate.kv.client;

import io.quorate.api.Bytes;
import java.util.List;

/**
 * A committed transaction.
 *
 * @param result what its body returned
 * @param version the version at which it was committed; its read version if it wrote nothing
 * @param generatedKeys the keys that {@link KvTransaction#putStampedKey} set, in order
 * @param generatedValues the values that {@link KvTransaction#putStampedValue} set, in order
 */
public record Committed<T>(T result, long version, List<Bytes> generatedKeys, List<Bytes> generatedValues) {

    public Committed {
        generatedKeys = List.copyOf(generatedKeys);
        generatedValues = List.copyOf(generatedValues);
    }
}
