package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import io.quorate.kv.state.KeyHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Rows in the order of their writes, with a hash index of their keys. They are packed into one array, which the garbage
 * collector does not copy once it is large. Thread-safe.
 *
 * <p>Invariant: a row never changes, so a {@link Prefix} stays the same while rows are added.
 */
final class RowBuffer {

    private static final int NONE = -1;

    // The header of a row, which its key and value follow. A row's address is its offset.
    private static final int FAMILY = 0;
    private static final int KEY_SIZE = 4;
    private static final int VALUE_SIZE = 8;
    private static final int PREVIOUS_OF_KEY = 12;
    private static final int PREVIOUS_OF_FAMILY = 16;
    private static final int HEADER_BYTES = 20;

    private static final int SLOTS_MIN = 16;

    /** The address of each family's newest row. */
    private final Map<Integer, Integer> newestOfFamily = new HashMap<>();

    /** The keys of the families that were scanned. */
    private final Map<Integer, SortedKeys> sortedKeys = new ConcurrentHashMap<>();

    /** Its position is the address of the next row. */
    private ByteBuffer data;

    /**
     * A table with linear probing, at most half full. A used slot has a key's hash in its upper half, and the address
     * of the key's newest row plus 1 in its lower half.
     */
    private long[] slots = new long[SLOTS_MIN];

    private int keys;
    private int rowCount;

    RowBuffer(int initialBytes) {
        data = ByteBuffer.allocate(initialBytes);
    }

    /** The space that rows take whose keys and values have this size. */
    static long bytesOf(List<Row> rows, long rowBytes) {
        return (long) HEADER_BYTES * rows.size() + rowBytes;
    }

    /**
     * Adds the rows of a write, and returns all rows so far.
     *
     * @param bytesMax the array grows beyond this size only if the rows need it
     */
    synchronized Prefix add(List<Row> rows, long rowBytes, long position, int bytesMax) {
        int needed = Math.toIntExact(data.position() + bytesOf(rows, rowBytes));
        if (needed > data.capacity()) {
            int capacity = Math.max(needed, Math.min(bytesMax, 4 * data.capacity()));
            data = ByteBuffer.allocate(capacity)
                    .put(0, data, 0, data.position())
                    .position(data.position());
        }
        for (Row row : rows) {
            add(row);
        }
        rowCount += rows.size();
        return new Prefix(data, data.position(), rowCount, position);
    }

    private void add(Row row) {
        if (2 * keys == slots.length) {
            growSlots();
        }
        int address = data.position();
        int hash = KeyHash.of(row.family(), row.key());
        int slot = slotOf(hash, row.family(), row.key());
        int previous = addressIn(slots[slot]);
        keys += previous == NONE ? 1 : 0;
        slots[slot] = ((long) hash << Integer.SIZE) | (address + 1);
        Integer previousOfFamily = newestOfFamily.put(row.family(), address);
        Bytes value = row.value();
        data.putInt(row.family())
                .putInt(row.key().size())
                .putInt(value == null ? NONE : value.size())
                .putInt(previous)
                .putInt(previousOfFamily == null ? NONE : previousOfFamily);
        row.key().copyTo(data);
        if (value != null) {
            value.copyTo(data);
        }
    }

    /** The slot of a key, or else the free one that it would get. */
    private int slotOf(int hash, int family, Bytes key) {
        int mask = slots.length - 1;
        for (int slot = hash & mask; ; slot = (slot + 1) & mask) {
            int address = addressIn(slots[slot]);
            if (address == NONE
                    || (hashIn(slots[slot]) == hash
                            && data.getInt(address + FAMILY) == family
                            && keyAt(data, address).equals(key))) {
                return slot;
            }
        }
    }

    private void growSlots() {
        long[] grown = new long[4 * slots.length];
        int mask = grown.length - 1;
        for (long entry : slots) {
            if (addressIn(entry) != NONE) {
                int slot = hashIn(entry) & mask;
                while (addressIn(grown[slot]) != NONE) {
                    slot = (slot + 1) & mask;
                }
                grown[slot] = entry;
            }
        }
        slots = grown;
    }

    private static int hashIn(long entry) {
        return (int) (entry >>> Integer.SIZE);
    }

    private static int addressIn(long entry) {
        return (int) entry - 1;
    }

    private static Bytes keyAt(ByteBuffer rows, int address) {
        return part(rows, address + HEADER_BYTES, rows.getInt(address + KEY_SIZE));
    }

    private static Bytes part(ByteBuffer rows, int at, int size) {
        return Bytes.wrap(rows.array(), rows.arrayOffset() + at, size);
    }

    /** The address of a key's newest row below {@code end}, or {@link #NONE}. */
    private synchronized int findKey(int family, Bytes key, int end) {
        int slot = slotOf(KeyHash.of(family, key), family, key);
        return firstBelow(end, addressIn(slots[slot]), PREVIOUS_OF_KEY);
    }

    /** The address of a family's newest row below {@code end}, or {@link #NONE}. */
    private synchronized int findFamily(int family, int end) {
        return firstBelow(end, newestOfFamily.getOrDefault(family, NONE), PREVIOUS_OF_FAMILY);
    }

    private int firstBelow(int end, int from, int link) {
        int address = from;
        while (address >= end) {
            address = data.getInt(address + link);
        }
        return address;
    }

    /** The buffer as it was after one write. The rows that it returns share its array. */
    final class Prefix {

        private final ByteBuffer rows;
        private final int end;
        private final int count;
        private final long position;

        private Prefix(ByteBuffer rows, int end, int count, long position) {
            this.rows = rows;
            this.end = end;
            this.count = count;
            this.position = position;
        }

        RowBuffer buffer() {
            return RowBuffer.this;
        }

        int bytes() {
            return end;
        }

        int count() {
            return count;
        }

        /** The log position of that write. */
        long position() {
            return position;
        }

        /** The newest row of a key; null if there is none. */
        @Nullable
        Row get(int family, Bytes key) {
            int address = findKey(family, key, end);
            return address == NONE ? null : rowAt(address);
        }

        private Row rowAt(int address) {
            Bytes key = keyAt(rows, address);
            int size = rows.getInt(address + VALUE_SIZE);
            int valueAt = address + HEADER_BYTES + key.size();
            return new Row(rows.getInt(address + FAMILY), key, size == NONE ? null : part(rows, valueAt, size));
        }

        /** 0 if a family has no row; higher after each further one. */
        int versionOf(int family) {
            return findFamily(family, end) + 1;
        }

        /** Passes on the rows of a family, the newest first. */
        void forEachRow(int family, Consumer<Row> visitor) {
            for (int at = findFamily(family, end); at != NONE; at = previousOfFamily(at)) {
                visitor.accept(rowAt(at));
            }
        }

        /** All rows, in the order of their writes. */
        List<Row> rows() {
            List<Row> all = new ArrayList<>(count);
            for (int at = 0; at < end; ) {
                Row row = rowAt(at);
                all.add(row);
                at += HEADER_BYTES + (int) row.bytes();
            }
            return all;
        }

        private int previousOfFamily(int address) {
            return rows.getInt(address + PREVIOUS_OF_FAMILY);
        }

        /** The keys of a family, and possibly those of later writes. */
        NavigableSet<Bytes> keys(int family) {
            return sortedKeys.computeIfAbsent(family, SortedKeys::new).extendTo(this);
        }
    }

    /** The keys of one family, which scans sort, so that no write has to. */
    private final class SortedKeys {

        private final int family;
        private final NavigableSet<Bytes> sorted = new ConcurrentSkipListSet<>();

        /** The keys of the rows below this address are sorted. */
        private int end;

        SortedKeys(int family) {
            this.family = family;
        }

        synchronized NavigableSet<Bytes> extendTo(Prefix prefix) {
            int at = findFamily(family, prefix.end);
            for (; at >= end; at = prefix.previousOfFamily(at)) {
                if (prefix.rows.getInt(at + PREVIOUS_OF_KEY) == NONE) {
                    sorted.add(keyAt(prefix.rows, at));
                }
            }
            end = Math.max(end, prefix.end);
            return sorted;
        }
    }
}
