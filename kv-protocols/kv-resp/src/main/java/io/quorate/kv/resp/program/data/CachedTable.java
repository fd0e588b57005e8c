package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A write-back cache over a database's table, for one program call. A small entry is read and written once, however
 * many commands of the batch use it.
 */
final class CachedTable {

    private static final int STRING_BYTES_MAX = 1 << 10;
    private static final int ROOT_BYTES_MAX = 4 << 10;
    private static final int SLOTS_WITH_ROOTS_MAX = 4_096;

    private static final class Slot {
        @Nullable
        Entry entry;

        boolean dirty;
    }

    private final ProgramTable table;
    private final TouchedKeys touched;

    /** Whether the limit on slots also holds for strings and for absent keys. */
    private final boolean isBounded;

    private Map<Bytes, Slot> slots = new HashMap<>();

    /** The changed cache entries, in the order of their first change. */
    private final List<Slot> dirty = new ArrayList<>();

    CachedTable(ProgramTable table, TouchedKeys touched, boolean isBounded) {
        this.isBounded = isBounded;
        this.table = table;
        this.touched = touched;
    }

    @Nullable
    Entry get(Bytes key) {
        touched.onRead(key);
        Slot slot = slots.get(key);
        if (slot != null) {
            return slot.entry;
        }
        Entry entry = table.get(Entry.storageKey(key)).map(Entry::decode).orElse(null);
        if (entry == null ? !isFull() : isCacheable(entry)) {
            slot(key).entry = entry;
        }
        return entry;
    }

    private boolean isCacheable(Entry entry) {
        return entry.type() == Type.STRING
                ? entry.storedBytes() <= STRING_BYTES_MAX && !isFull()
                : entry.storedBytes() <= ROOT_BYTES_MAX && slots.size() < SLOTS_WITH_ROOTS_MAX;
    }

    private boolean isFull() {
        return isBounded && slots.size() >= SLOTS_WITH_ROOTS_MAX;
    }

    /** Whether a key's entry is waiting to be written back, so that another change adds no write. */
    boolean isDirty(Bytes key) {
        Slot slot = slots.get(key);
        return slot != null && slot.dirty;
    }

    /** Stores an entry that has not expired. */
    void put(Entry entry) {
        touched.onChange(entry.key());
        if (!isCacheable(entry)) {
            forget(entry.key());
            write(entry);
            return;
        }
        Slot slot = slot(entry.key());
        slot.entry = entry;
        if (!slot.dirty) {
            slot.dirty = true;
            dirty.add(slot);
        }
    }

    void delete(Bytes key) {
        touched.onChange(key);
        forget(key);
        table.delete(Entry.storageKey(key));
    }

    void clear() {
        // Replaces the map, since clearing a hash map takes time proportional to its peak size.
        slots = new HashMap<>();
        dirty.clear();
        table.clear();
    }

    /** Writes back all changes, and returns the underlying table for counting or scanning. */
    ProgramTable stored() {
        writeBack();
        return table;
    }

    void writeBack() {
        for (Slot slot : dirty) {
            slot.dirty = false;
            if (slot.entry != null) {
                write(slot.entry);
            }
        }
        dirty.clear();
    }

    private void write(Entry entry) {
        table.put(Entry.storageKey(entry.key()), entry.encode(), entry.deadline());
    }

    private Slot slot(Bytes key) {
        return slots.computeIfAbsent(key, absent -> new Slot());
    }

    private void forget(Bytes key) {
        Slot slot = slots.remove(key);
        if (slot != null) {
            slot.entry = null;
        }
    }
}
