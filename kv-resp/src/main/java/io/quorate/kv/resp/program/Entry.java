package io.quorate.kv.resp.program;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import java.nio.ByteBuffer;

/**
 * A key and its value, as they are stored. The storage key is a hash followed by the key, so a hash
 * can serve as a SCAN cursor at every node. The stored value is a type byte, the version that wrote
 * it, and the value.
 */
record Entry(Bytes key, Bytes value, long version, long deadline) {

    /** Small enough for clients that keep a SCAN cursor in a double. */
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

    static Bytes storageKey(Bytes key) {
        return storageKey(hashOf(key), key);
    }

    static Bytes storageKey(long hash, Bytes key) {
        byte[] storageKey = new byte[HASH_BYTES + key.size()];
        ByteBuffer.wrap(storageKey).putShort((short) (hash >>> Integer.SIZE)).putInt((int) hash);
        key.copyTo(storageKey, HASH_BYTES);
        return Bytes.wrap(storageKey);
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
