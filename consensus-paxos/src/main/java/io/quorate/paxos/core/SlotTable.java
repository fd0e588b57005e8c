package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import org.jspecify.annotations.Nullable;

/**
 * The slots that a node keeps; there may be holes between them. Values that were handed to the state machine are
 * evicted from memory when the cache is full, and stay in the log.
 */
final class SlotTable {

    /** How many bytes of decided values stay in memory although no node is known to need them. */
    private static final long RECENT_BYTES = 128 << 10;

    private final SlotPages slots = new SlotPages();
    private final long cacheBytes;
    private long openBytes;
    private long cachedBytes;
    private long decidedBytes;
    private long evictNext = 1;
    private long decided;

    SlotTable(long cacheBytes) {
        this.cacheBytes = cacheBytes;
    }

    @Nullable
    Slot get(long number) {
        return slots.get(number);
    }

    Slot getOrCreate(long number) {
        return slots.getOrCreate(number);
    }

    /** The newest slot, 0 if there is none. */
    long newest() {
        return slots.newest();
    }

    /** The slots from {@code first} to {@code last}, in order. */
    Iterable<Slot> between(long first, long last) {
        return slots.between(first, last);
    }

    /** The slots from {@code first} on, in order. */
    Iterable<Slot> from(long first) {
        return slots.between(first, slots.newest());
    }

    /** The size of the values that are not decided yet. */
    long openBytes() {
        return openBytes;
    }

    /** The size of all values that were decided since the start. */
    long decidedBytes() {
        return decidedBytes;
    }

    void setValue(Slot slot, Value value) {
        dropValue(slot);
        slot.digest = value.digest();
        slot.size = value.size();
        if (slot.number > decided) {
            slot.value = value;
            openBytes += slot.size;
        }
    }

    private void dropValue(Slot slot) {
        if (slot.value != null) {
            if (slot.number > decided) {
                openBytes -= slot.size;
            } else {
                cachedBytes -= slot.size;
            }
            slot.value = null;
        }
    }

    /** Records that the next slot is decided. From now on its value may be evicted. */
    void decided(Slot slot) {
        check(slot.number == decided + 1, "no gaps: slot %d after %d", slot.number, decided);
        decided = slot.number;
        openBytes -= slot.size;
        check(openBytes >= 0, "proposals in bounds: %d bytes open above %d", openBytes, decided);
        cachedBytes += slot.size;
        decidedBytes += slot.size;
        while (cachedBytes > cacheBytes && evictNext <= decided) {
            dropOldestValue();
        }
    }

    private void dropOldestValue() {
        Slot oldest = slots.get(evictNext++);
        if (oldest != null) {
            dropValue(oldest);
        }
    }

    /**
     * Evicts decided values below slot {@code number} from memory, since no node is known to need them, but keeps the
     * newest {@link #RECENT_BYTES}. Long-lived values would slow down garbage collection.
     */
    void forgetBelow(long number) {
        while (cachedBytes > RECENT_BYTES && evictNext < Math.min(number, decided + 1)) {
            dropOldestValue();
        }
    }

    /** Evicts all decided values. */
    void forgetDecided() {
        while (evictNext <= decided) {
            dropOldestValue();
        }
    }

    /** Records that all slots up to {@code number} are decided, including those that are missing here. */
    void decidedUpTo(long number) {
        for (Slot slot : between(decided + 1, number)) {
            if (slot.value != null) {
                openBytes -= slot.size;
                slot.value = null;
            }
        }
        decided = Math.max(decided, number);
        evictNext = Math.max(evictNext, decided + 1);
        cachedBytes = 0;
        for (Slot slot : between(0, decided)) {
            slot.value = null;
        }
    }

    void dropUpTo(long number) {
        slots.dropUpTo(number, this::dropValue);
        evictNext = Math.max(evictNext, number + 1);
    }

    /** The LSN of the oldest record that any slot still needs, or {@code otherwise} if that is lower. */
    long oldestLsn(long otherwise) {
        long oldest = otherwise;
        for (Slot slot : from(0)) {
            oldest = Math.min(oldest, slot.lsn);
        }
        return oldest;
    }
}
