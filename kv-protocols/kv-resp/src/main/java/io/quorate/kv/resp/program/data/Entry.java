package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Keyspace;
import java.nio.ByteBuffer;

/**
 * A key and its value, as they are stored. The storage key is a hash followed by the key, so a hash can serve as a SCAN
 * cursor at every node. The stored value is a type byte, the version that wrote it, and the value: a string, or the
 * root of a {@link Tree}.
 */
public record Entry(Bytes key, Type type, Bytes value, long version, long deadline) {

    /** The size of a key's hash. It is small enough for clients that store a SCAN cursor in a double. */
    private static final int HASH_BYTES = 6;

    public static final long HASH_MAX = (1L << (Byte.SIZE * HASH_BYTES)) - 1;

    private static final int HEADER_BYTES = 1 + Long.BYTES;

    /** FNV-1a, mixed once more so that the last byte reaches the high bits. */
    public static long hashOf(Bytes key) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < key.size(); i++) {
            hash = (hash ^ Byte.toUnsignedInt(key.get(i))) * 0x100000001b3L;
        }
        return ((hash ^ (hash >>> 32)) * 0x9e3779b97f4a7c15L) >>> (Long.SIZE - Byte.SIZE * HASH_BYTES);
    }

    public static Bytes storageKey(Bytes key) {
        return storageKey(hashOf(key), key);
    }

    public static Bytes storageKey(long hash, Bytes key) {
        byte[] storageKey = new byte[HASH_BYTES + key.size()];
        for (int i = 0; i < HASH_BYTES; i++) {
            storageKey[i] = (byte) (hash >>> (Byte.SIZE * (HASH_BYTES - 1 - i)));
        }
        key.copyTo(storageKey, HASH_BYTES);
        return Bytes.wrap(storageKey);
    }

    /** Extracts the client's key from a storage key. */
    public static Bytes keyIn(Bytes storageKey) {
        return storageKey.slice(HASH_BYTES, storageKey.size());
    }

    public Bytes encode() {
        byte[] encoded = new byte[HEADER_BYTES + value.size()];
        ByteBuffer.wrap(encoded).put(type.code()).putLong(version);
        value.copyTo(encoded, HEADER_BYTES);
        return Bytes.wrap(encoded);
    }

    public static Entry decode(Keyspace.Item item) {
        Bytes stored = item.value();
        return new Entry(
                keyIn(item.key()),
                Type.ofCode(stored.get(0)),
                stored.slice(HEADER_BYTES, stored.size()),
                stored.getLong(1),
                item.deadlineMillis());
    }

    /** The id of this entry's tree if the tree has pages besides its root; otherwise {@link Tree#NO_ID}. */
    long treeId() {
        return type == Type.STRING ? Tree.NO_ID : Tree.idIn(value);
    }

    /** Whether the value is a collection that is too large to fit into the entry. */
    public boolean hasPages() {
        return treeId() != Tree.NO_ID;
    }

    public int storedBytes() {
        return HASH_BYTES + key.size() + HEADER_BYTES + value.size();
    }
}
