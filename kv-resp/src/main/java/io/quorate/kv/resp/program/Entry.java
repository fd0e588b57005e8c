package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import java.nio.ByteBuffer;

/**
 * A key as it is stored. Its place is a hash and then the key, so a hash is a cursor that every
 * node understands. Its record is a type, the version that wrote it, and the value.
 */
record Entry(Bytes key, Bytes value, long version, long deadline) {

    /** Few enough for clients that keep a cursor in a double. */
    private static final int HASH_BYTES = 6;

    static final long HASH_MAX = (1L << (Byte.SIZE * HASH_BYTES)) - 1;

    private static final byte STRING = 1;
    private static final int HEADER_BYTES = 1 + Long.BYTES;

    /** FNV-1a, mixed once more so that the last byte reaches the high bits. */
    static long hashOf(Bytes key) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < key.size(); i++) {
            hash = (hash ^ Byte.toUnsignedInt(key.get(i))) * 0x100000001b3L;
        }
        return ((hash ^ (hash >>> 32)) * 0x9e3779b97f4a7c15L)
                >>> (Long.SIZE - Byte.SIZE * HASH_BYTES);
    }

    static Bytes place(Bytes key) {
        return place(hashOf(key), key);
    }

    static Bytes place(long hash, Bytes key) {
        byte[] place = new byte[HASH_BYTES + key.size()];
        ByteBuffer.wrap(place).putShort((short) (hash >>> Integer.SIZE)).putInt((int) hash);
        key.copyTo(place, HASH_BYTES);
        return Bytes.wrap(place);
    }

    Bytes encode() {
        byte[] encoded = new byte[HEADER_BYTES + value.size()];
        ByteBuffer.wrap(encoded).put(STRING).putLong(version);
        value.copyTo(encoded, HEADER_BYTES);
        return Bytes.wrap(encoded);
    }

    static Entry decode(Keyspace.Item item) {
        Bytes stored = item.value();
        return new Entry(
                item.key().slice(HASH_BYTES, item.key().size()),
                stored.slice(HEADER_BYTES, stored.size()),
                stored.slice(1, HEADER_BYTES).asByteBuffer().getLong(),
                item.deadlineMillis());
    }

    int storedBytes() {
        return HASH_BYTES + key.size() + HEADER_BYTES + value.size();
    }
}
