package io.quorate.kv.protocol.meter;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The keys of one protocol in this node's copy of the state. They are read only while an operator looks. No method
 * blocks or needs a leader.
 */
public interface StoredKeys {

    /**
     * The size of a key with its value.
     *
     * @param type such as {@code hash}; empty if the protocol has no types
     */
    record Size(KeyName name, long bytes, String type) {}

    /**
     * Some keys, in any order.
     *
     * @param next the cursor of the next page; empty after the last one
     */
    record Page(List<Size> sizes, Optional<Bytes> next) {}

    /** The number of keys. Cheap. */
    CompletionStage<Long> count();

    /**
     * Reads as many keys as take a few milliseconds.
     *
     * @param cursor empty for the first page
     */
    CompletionStage<Page> page(Bytes cursor);
}
