package io.quorate.kv.state;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * Consecutive writes of the {@link Window}, stored in two {@link Region}s with a hash index of their keys. If each
 * write were a separate object, it would live just long enough for the garbage collector to copy it several times.
 *
 * <p>One thread appends, and any thread reads without a lock: an appended write never changes, and it becomes visible
 * through {@link #slots} and {@link #size} only after all its data is in place.
 */
final class WindowSegment {

    static final int NONE = -1;

    private static final int WRITES_MIN = 16;
    private static final int WRITES_MAX = 1 << 14;
    private static final int BYTES_MIN = 256;

    /**
     * The size limit of a segment's data, unless a single write is larger. It is slightly below 4 MiB, so that the
     * array with its header fills complete heap regions.
     */
    private static final int BYTES_MAX = (4 << 20) - 64;

    /** The bits of a hash slot that hold the index of a write plus 1. The other bits come from the key's hash. */
    private static final int INDEX_MASK = (1 << 15) - 1;

    private static final List<Write.Kind> KINDS = List.of(Write.Kind.values());

    // The fields of a row. PREVIOUS is the previous write of the same key in this segment, or NONE.
    // IMAGE and END are offsets in the data, where a key begins at the END of the write before.
    private static final int VERSION = 0;
    private static final int INCARNATION = 8;
    private static final int KIND = 16;
    private static final int PREVIOUS = 20;
    private static final int IMAGE = 24;
    private static final int END = 28;
    private static final int ROW_BYTES = 32;

    private final IntFunction<Region> memory;
    private final int writesMax;
    private final int bytesMax;

    /** A row for each write. */
    private final Region rows;

    /** For each write, its key and its old or new value ({@link Write#image}). */
    private final Region data;

    /**
     * A hash table with linear probing, which maps each key to its newest write; 0 marks a free slot. At most half of
     * the slots are used.
     */
    private final AtomicIntegerArray slots;

    private final AtomicInteger size = new AtomicInteger();
    private final KeyOrder order = new KeyOrder(this);

    // Copies from the rows, so that finding a segment reads no region.
    private long firstVersion;
    private final AtomicLong lastVersion = new AtomicLong();

    private WindowSegment(int writes, int bytes, IntFunction<Region> memory) {
        this.memory = memory;
        writesMax = writes;
        bytesMax = bytes;
        rows = memory.apply(writes * ROW_BYTES);
        data = memory.apply(bytes);
        slots = new AtomicIntegerArray(Integer.highestOneBit(4 * writes - 1));
    }

    /** A small segment, with capacity for a write of this size. */
    static WindowSegment first(int bytes, IntFunction<Region> memory) {
        return new WindowSegment(WRITES_MIN, Math.max(bytes, BYTES_MIN), memory);
    }

    /**
     * Creates the next segment. It is sized for writes like those in this segment, and has room for at least one write
     * of {@code bytes} bytes.
     */
    WindowSegment next(int bytes) {
        int writes = Math.min(WRITES_MAX, Math.max(WRITES_MIN, 4 * size()));
        long average = 1 + ((long) begin(size()) + bytes) / (size() + 1);
        return new WindowSegment(writes, (int) Math.max(bytes, Math.min(BYTES_MAX, writes * average)), memory);
    }

    boolean hasCapacityFor(int bytes) {
        return size() < writesMax && bytes <= bytesMax - begin(size());
    }

    /** Appends a write whose version is not below the last one. */
    void add(long version, long incarnation, Bytes key, Write.Kind kind, Bytes image) {
        int index = size();
        int begin = begin(index);
        StateInvariant.check(hasCapacityFor(key.size() + image.size()), "a segment with %d writes is full", index);
        StateInvariant.check(
                index == 0 || lastVersion() <= version, "a write of version %d follows a newer one", version);
        StateInvariant.check(
                kind != Write.Kind.DEFERRED || !image.isEmpty(),
                "a deferred write of version %d has no value",
                version);
        data.put(begin, key);
        data.put(begin + key.size(), image);
        int row = index * ROW_BYTES;
        rows.putLong(row + VERSION, version);
        rows.putLong(row + INCARNATION, incarnation);
        rows.putInt(row + KIND, KINDS.indexOf(kind));
        rows.putInt(row + IMAGE, begin + key.size());
        rows.putInt(row + END, begin + key.size() + image.size());
        if (index == 0) {
            firstVersion = version;
        }
        publish(index, version, incarnation, key);
    }

    private void publish(int index, long version, long incarnation, Bytes key) {
        int hash = KeyHash.of(incarnation, key);
        int at = hash & (slots.length() - 1);
        int previous = newest(hash, incarnation, key);
        rows.putInt(index * ROW_BYTES + PREVIOUS, previous);
        StateInvariant.check(previous == NONE || version(previous) < version, "version %d writes a key twice", version);
        while (indexIn(slots.get(at)) != previous) {
            at = (at + 1) & (slots.length() - 1);
        }
        slots.setRelease(at, (hash & ~INDEX_MASK) | (index + 1));
        lastVersion.setRelease(version);
        size.setRelease(index + 1);
    }

    /** The index of the newest write of a key, or {@link #NONE}. */
    int newest(int hash, long incarnation, Bytes key) {
        int mask = slots.length() - 1;
        for (int at = hash & mask; ; at = (at + 1) & mask) {
            int slot = slots.get(at);
            int index = indexIn(slot);
            if (index == NONE || (((slot ^ hash) & ~INDEX_MASK) == 0 && compare(index, incarnation, key) == 0)) {
                return index;
            }
        }
    }

    private static int indexIn(int slot) {
        return (slot & INDEX_MASK) - 1;
    }

    /**
     * Compares the key of the write at {@code index} with {@code key}, whose column family is identified by
     * {@code incarnation}, the version that created it. Orders by column family, then by bytes.
     */
    int compare(int index, long incarnation, Bytes key) {
        int byFamily = Long.compare(incarnation(index), incarnation);
        return byFamily != 0 ? byFamily : key(index).compareTo(key);
    }

    /** The index of the first write above a version; {@link #size} if there is none. */
    int firstAbove(long version) {
        int low = 0;
        int high = firstVersion > version ? 0 : size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (version(middle) > version) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /** The index of the first write of each key, in the order of the keys. The caller must not change the array. */
    int[] sortedKeys() {
        return order.current();
    }

    int size() {
        return size.get();
    }

    /** The version of the last write. A published segment is never empty. */
    long lastVersion() {
        return lastVersion.get();
    }

    long version(int index) {
        return index == 0 ? firstVersion : rows.getLong(index * ROW_BYTES + VERSION);
    }

    long incarnation(int index) {
        return rows.getLong(index * ROW_BYTES + INCARNATION);
    }

    Write.Kind kind(int index) {
        return KINDS.get(rows.getInt(index * ROW_BYTES + KIND));
    }

    int previous(int index) {
        return rows.getInt(index * ROW_BYTES + PREVIOUS);
    }

    Bytes key(int index) {
        return part(begin(index), rows.getInt(index * ROW_BYTES + IMAGE));
    }

    Bytes image(int index) {
        return part(rows.getInt(index * ROW_BYTES + IMAGE), begin(index + 1));
    }

    private int begin(int index) {
        return index == 0 ? 0 : rows.getInt((index - 1) * ROW_BYTES + END);
    }

    private Bytes part(int begin, int end) {
        return data.get(begin, end - begin);
    }

    boolean isResident() {
        return rows.isResident() && data.isResident();
    }

    /** See {@link Region#release}. */
    void release() {
        rows.release();
        data.release();
    }
}
