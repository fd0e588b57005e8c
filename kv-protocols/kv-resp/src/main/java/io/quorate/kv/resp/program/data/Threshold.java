package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;

/**
 * A numeric setting that CONFIG SET changes for the whole cluster. Each is stored in a row of the table {@code meta}.
 */
public enum Threshold {
    /**
     * How many stream entries approximate trimming deletes as one block; 0 if only the block's size in bytes is
     * limited.
     */
    STREAM_NODE_MAX_ENTRIES("x", 100),
    HASH_MAX_LISTPACK_ENTRIES("the", 512),
    HASH_MAX_LISTPACK_VALUE("thv", 64),
    SET_MAX_INTSET_ENTRIES("tse", 512),
    ZSET_MAX_LISTPACK_ENTRIES("tze", 128),
    ZSET_MAX_LISTPACK_VALUE("tzv", 64);

    private final String row;
    private final long initial;

    Threshold(String row, long initial) {
        this.row = row;
        this.initial = initial;
    }

    /** The default value, which is the same as in Redis. */
    public long initial() {
        return initial;
    }

    public long get(Databases all) {
        return all.meta()
                .get(Bytes.utf8(row))
                .map(item -> item.value().getLong(0))
                .orElse(initial);
    }

    /** Stores a new value for this setting. The value must not be negative. */
    public void set(Databases all, long value) {
        all.meta()
                .put(
                        Bytes.utf8(row),
                        Bytes.wrap(
                                ByteBuffer.allocate(Long.BYTES).putLong(value).array()));
    }
}
