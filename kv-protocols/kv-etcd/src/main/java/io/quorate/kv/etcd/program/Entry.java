package io.quorate.kv.etcd.program;

import io.quorate.api.Bytes;

/**
 * The state of a key after one event.
 *
 * @param version 0 for a deletion, which has nothing but its key and its {@code modRevision}
 * @param lease 0 for none
 */
public record Entry(Bytes key, long createRevision, long modRevision, long version, long lease, Bytes value) {

    /** An upper bound for the encoded size of the numeric fields, unless they are unrealistically large. */
    private static final int OVERHEAD_BYTES = 40;

    public boolean isDeletion() {
        return version == 0;
    }

    /** The entry's approximate size in a message. */
    public int bytes() {
        return OVERHEAD_BYTES + key.size() + value.size();
    }

    void write(Encoder out) {
        out.bytes(key)
                .number(createRevision)
                .number(modRevision)
                .number(version)
                .number(lease)
                .bytes(value);
    }

    static Entry read(Decoder in) {
        return new Entry(in.bytes(), in.number(), in.number(), in.number(), in.number(), in.bytes());
    }
}
