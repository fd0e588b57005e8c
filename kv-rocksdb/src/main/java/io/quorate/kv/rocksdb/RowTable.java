package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A hash table of small rows, with at most one row for each key hash. The rows are packed into a few arrays, so the
 * garbage collector need not trace an object for each row. Memory is allocated as the table fills. Not thread-safe.
 */
final class RowTable {

    /**
     * The largest row that is stored. Caching a larger row gains little, since the lookup in RocksDB is then only a
     * small part of the cost of a read.
     */
    private static final int ROW_BYTES_MAX = 4 << 10;

    private static final int CHUNK_BYTES = 16 << 10;

    /** A row begins with its family, the size of its key, and the size of its value (-1 if it has none). */
    private static final int HEADER_BYTES = Integer.BYTES + 2 * Short.BYTES;

    private static final int KEY_SIZE_AT = Integer.BYTES;
    private static final int VALUE_SIZE_AT = KEY_SIZE_AT + Short.BYTES;

    /**
     * The maximum number of slots that a search probes, which bounds the cost of keys that were chosen to collide. A
     * row that finds no slot within this many is not stored.
     */
    private static final int PROBES_MAX = 32;

    /** A slot that was never used. It ends a search. */
    private static final long FREE = 0;

    /**
     * The marker that replaces the address in a slot whose row was removed. The slot stays reserved for that row's
     * hash.
     */
    private static final int REMOVED = 1;

    private static final int FIRST_ADDRESS = 2;

    private final long bytesMax;
    private final List<ByteBuffer> chunks = new ArrayList<>();

    /** Each slot has a hash in its upper half, and the address of the row in its lower half. */
    private long[] slots = new long[PROBES_MAX];

    private int usedSlots;

    /** The address after the last row. No row crosses the end of a chunk. */
    private int end = FIRST_ADDRESS;

    /** @param bytesMax at most 1 GiB */
    RowTable(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Whether a row is small enough to be stored. */
    static boolean accepts(Row row) {
        return sizeOf(row) <= ROW_BYTES_MAX;
    }

    private static long sizeOf(Row row) {
        return HEADER_BYTES + row.bytes();
    }

    boolean contains(int hash) {
        return addressIn(slotOf(hash)) >= FIRST_ADDRESS;
    }

    /** A copy of the row with this hash; null if there is none. */
    @Nullable
    Row get(int hash) {
        int address = addressIn(slotOf(hash));
        if (address < FIRST_ADDRESS) {
            return null;
        }
        ByteBuffer chunk = chunks.get(address / CHUNK_BYTES);
        int at = address % CHUNK_BYTES;
        byte[] copy = new byte[sizeAt(address) - HEADER_BYTES];
        chunk.get(at + HEADER_BYTES, copy);
        int keySize = chunk.getShort(at + KEY_SIZE_AT);
        int valueSize = chunk.getShort(at + VALUE_SIZE_AT);
        return new Row(
                chunk.getInt(at),
                Bytes.wrap(copy, 0, keySize),
                valueSize < 0 ? null : Bytes.wrap(copy, keySize, valueSize));
    }

    /**
     * Replaces the row with this hash by one that the table {@link #accepts}.
     *
     * @return false if the table is full. It then has no row with this hash
     */
    boolean put(int hash, Row row) {
        if (usedSlots >= slots.length / 2 && !growSlots()) {
            remove(hash);
            return false;
        }
        int slot = slotOf(hash);
        if (slot < 0) {
            return true;
        }
        int address = addressIn(slot);
        int size = (int) sizeOf(row);
        if (address < FIRST_ADDRESS || sizeAt(address) < size) {
            address = allocate(size);
        }
        set(slot, hash, address);
        if (address != REMOVED) {
            write(address, row);
        }
        return address != REMOVED;
    }

    void remove(int hash) {
        int slot = slotOf(hash);
        if (addressIn(slot) >= FIRST_ADDRESS) {
            set(slot, hash, REMOVED);
        }
    }

    /**
     * Removes all rows, and frees the memory chunks that were unused even before this call. That leaves room within the
     * memory limit for the array of slots to grow.
     */
    void clear() {
        chunks.subList(Math.min(chunks.size(), end / CHUNK_BYTES + 1), chunks.size())
                .clear();
        Arrays.fill(slots, FREE);
        usedSlots = 0;
        end = FIRST_ADDRESS;
    }

    long heapBytes() {
        return (long) chunks.size() * CHUNK_BYTES + (long) slots.length * Long.BYTES;
    }

    /**
     * The slot that has this hash, or else a free one for it; -1 if neither is found within {@link #PROBES_MAX} probes.
     */
    private int slotOf(int hash) {
        for (int probe = 0; probe < PROBES_MAX; probe++) {
            int slot = (hash + probe) & (slots.length - 1);
            if (slots[slot] == FREE || hashOf(slots[slot]) == hash) {
                return slot;
            }
        }
        return -1;
    }

    private static int hashOf(long entry) {
        return (int) (entry >>> Integer.SIZE);
    }

    private int addressIn(int slot) {
        return slot < 0 ? REMOVED : (int) slots[slot];
    }

    private void set(int slot, int hash, int address) {
        usedSlots += slots[slot] == FREE ? 1 : 0;
        slots[slot] = ((long) hash << Integer.SIZE) | address;
    }

    /** Doubles the slots, unless they would take over half of the table's memory. */
    private boolean growSlots() {
        long moreBytes = (long) slots.length * Long.BYTES;
        if (2 * moreBytes > bytesMax / 2 || heapBytes() + moreBytes > bytesMax) {
            return false;
        }
        long[] entries = slots;
        slots = new long[2 * entries.length];
        usedSlots = 0;
        for (long entry : entries) {
            int slot = (int) entry >= FIRST_ADDRESS ? slotOf(hashOf(entry)) : -1;
            if (slot >= 0) {
                set(slot, hashOf(entry), (int) entry);
            }
        }
        return true;
    }

    /** Reserves space for a new row, and returns its address; {@link #REMOVED} if the table is full. */
    private int allocate(int size) {
        int left = CHUNK_BYTES - end % CHUNK_BYTES;
        int address = size <= left ? end : end + left;
        if (address / CHUNK_BYTES == chunks.size()) {
            if (heapBytes() + CHUNK_BYTES > bytesMax) {
                return REMOVED;
            }
            chunks.add(ByteBuffer.allocate(CHUNK_BYTES));
        }
        end = address + size;
        return address;
    }

    private int sizeAt(int address) {
        ByteBuffer chunk = chunks.get(address / CHUNK_BYTES);
        int at = address % CHUNK_BYTES;
        return HEADER_BYTES + chunk.getShort(at + KEY_SIZE_AT) + Math.max(0, chunk.getShort(at + VALUE_SIZE_AT));
    }

    private void write(int address, Row row) {
        Bytes value = row.value();
        ByteBuffer chunk = chunks.get(address / CHUNK_BYTES).position(address % CHUNK_BYTES);
        chunk.putInt(row.family()).putShort((short) row.key().size()).putShort((short)
                (value == null ? -1 : value.size()));
        row.key().copyTo(chunk);
        if (value != null) {
            value.copyTo(chunk);
        }
    }
}
