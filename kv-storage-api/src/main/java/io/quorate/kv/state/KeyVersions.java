package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.ObjLongConsumer;

/**
 * A hash table from keys to versions, in two arrays. A bulk load keeps half a million keys here; as
 * objects, they make the garbage collector pause for long enough to cause elections.
 *
 * <p>Invariant: at most half of the slots are used, and no free slot lies between a key's slot and
 * the one that its hash selects.
 */
final class KeyVersions {

    static final long NEVER = 0;

    private static final long FREE = 0;
    private static final int SLOTS_MIN = 8;
    private static final int BYTES_MIN = 256;
    private static final int HEAD_BYTES = Long.BYTES + Integer.BYTES;
    private static final long ODD_FACTOR = 0x9E37_79B9_7F4A_7C15L;

    private final long seed;

    /**
     * A key's hash, which is never 0, in the upper half, and the offset of its entry in the lower.
     */
    private long[] slots = new long[SLOTS_MIN];

    /** Version, length and key of each entry. Removed entries stay until it is full. */
    private ByteBuffer entries = ByteBuffer.allocate(BYTES_MIN);

    private int size;
    private int liveBytes;

    /**
     * @param seed unknown to clients, so that they cannot choose keys that collide; changes no
     *     result
     */
    KeyVersions(long seed) {
        this.seed = seed;
    }

    int size() {
        return size;
    }

    long heldBytes() {
        return (long) Long.BYTES * slots.length + entries.capacity();
    }

    /** The version of a key, or {@link #NEVER}. */
    long get(Bytes key) {
        byte[] bytes = key.toByteArray();
        long slot = slots[find(bytes, hash(bytes))];
        return slot == FREE ? NEVER : entries.getLong(offsetOf(slot));
    }

    void put(Bytes key, long version) {
        byte[] bytes = key.toByteArray();
        int hash = hash(bytes);
        long slot = slots[find(bytes, hash)];
        if (slot != FREE) {
            entries.putLong(offsetOf(slot), version);
            return;
        }
        size++;
        liveBytes += HEAD_BYTES + bytes.length;
        boolean isFull = entries.remaining() < HEAD_BYTES + bytes.length;
        if (2 * size > slots.length || (isFull && liveBytes > entries.capacity() / 4 * 3)) {
            rebuild();
        } else if (isFull) {
            compact();
        }
        linkNextEntry(hash);
        entries.putLong(version).putInt(bytes.length).put(bytes);
    }

    /** Removes a key if it has this version, and returns whether it had. */
    boolean remove(Bytes key, long version) {
        byte[] bytes = key.toByteArray();
        int at = find(bytes, hash(bytes));
        if (slots[at] == FREE || entries.getLong(offsetOf(slots[at])) != version) {
            return false;
        }
        free(at);
        size--;
        liveBytes -= HEAD_BYTES + bytes.length;
        if (entries.capacity() / 8 > Math.max(BYTES_MIN, liveBytes)) {
            rebuild();
        }
        return true;
    }

    /** Visits all keys, in an order that depends on the seed. */
    void forEach(ObjLongConsumer<Bytes> visitor) {
        for (long slot : slots) {
            if (slot != FREE) {
                int offset = offsetOf(slot);
                byte[] key = new byte[keyLength(entries, offset)];
                entries.get(offset + HEAD_BYTES, key);
                visitor.accept(Bytes.wrap(key), entries.getLong(offset));
            }
        }
    }

    /** The index of a key's slot, or of a free one if the key is absent. */
    private int find(byte[] key, int hash) {
        int at = wrap(hash);
        while (slots[at] != FREE
                && !(hashOf(slots[at]) == hash && hasKey(offsetOf(slots[at]), key))) {
            at = wrap(at + 1);
        }
        return at;
    }

    private boolean hasKey(int offset, byte[] key) {
        int start = offset + HEAD_BYTES;
        return Arrays.equals(
                entries.array(), start, start + keyLength(entries, offset), key, 0, key.length);
    }

    private void linkNextEntry(int hash) {
        int at = wrap(hash);
        while (slots[at] != FREE) {
            at = wrap(at + 1);
        }
        slots[at] = slot(hash, entries.position());
    }

    /** Frees a slot, and moves up those that a search would no longer reach. */
    private void free(int index) {
        int gap = index;
        for (int at = wrap(gap + 1); slots[at] != FREE; at = wrap(at + 1)) {
            if (wrap(at - hashOf(slots[at])) >= wrap(at - gap)) {
                slots[gap] = slots[at];
                gap = at;
            }
        }
        slots[gap] = FREE;
    }

    /**
     * Moves the live entries to the front. New arrays for this would fill the old generation of the
     * heap every few seconds of a bulk load.
     */
    private void compact() {
        byte[] bytes = entries.array();
        int to = 0;
        int from = 0;
        while (from < entries.position()) {
            int length = HEAD_BYTES + keyLength(entries, from);
            if (relink(hash(bytes, from + HEAD_BYTES, from + length), from, to)) {
                System.arraycopy(bytes, from, bytes, to, length);
                to += length;
            }
            from += length;
        }
        entries.position(to);
    }

    /** Points an entry's slot to another offset, and returns whether the entry has a slot. */
    private boolean relink(int hash, int from, int to) {
        for (int at = wrap(hash); slots[at] != FREE; at = wrap(at + 1)) {
            if (slots[at] == slot(hash, from)) {
                slots[at] = slot(hash, to);
                return true;
            }
        }
        return false;
    }

    /** Copies the live entries into arrays with room to grow. */
    private void rebuild() {
        long[] oldSlots = slots;
        ByteBuffer old = entries;
        slots = new long[Math.max(SLOTS_MIN, 4 * Integer.highestOneBit(size))];
        entries = ByteBuffer.allocate(Math.max(BYTES_MIN, Math.multiplyExact(2, liveBytes)));
        for (long slot : oldSlots) {
            if (slot != FREE) {
                linkNextEntry(hashOf(slot));
                int offset = offsetOf(slot);
                entries.put(old.slice(offset, HEAD_BYTES + keyLength(old, offset)));
            }
        }
    }

    private int hash(byte[] key) {
        return hash(key, 0, key.length);
    }

    private int hash(byte[] bytes, int from, int to) {
        long hash = seed;
        for (int i = from; i < to; i++) {
            hash = (hash + bytes[i]) * ODD_FACTOR;
            hash ^= hash >>> Integer.SIZE;
        }
        return (int) hash | Integer.MIN_VALUE;
    }

    private int wrap(int index) {
        return index & (slots.length - 1);
    }

    private static long slot(int hash, int offset) {
        return ((long) hash << Integer.SIZE) | offset;
    }

    private static int hashOf(long slot) {
        return (int) (slot >>> Integer.SIZE);
    }

    private static int offsetOf(long slot) {
        return (int) slot;
    }

    private static int keyLength(ByteBuffer entries, int offset) {
        return entries.getInt(offset + Long.BYTES);
    }
}
