package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A sparse array of slots, stored in pages. Neighbouring slots are found without a search, and a slot far from all
 * others costs only one page.
 */
final class SlotPages {

    private static final int BITS = 10;
    private static final int SIZE = 1 << BITS;

    private final TreeMap<Long, @Nullable Slot[]> pages = new TreeMap<>();
    private long newest;

    /** A cache of the page that was used last; -1 and empty if there is none. */
    private long nearNumber = -1;

    private @Nullable Slot[] near = {};

    @Nullable
    Slot get(long number) {
        Slot slot = hasPage(number >> BITS) ? near[indexOf(number)] : null;
        check(
                slot == null || slot.number == number,
                "one value per ballot: slot %d is in the place of %d",
                slot == null ? 0 : slot.number,
                number);
        return slot;
    }

    private static int indexOf(long number) {
        return (int) number & (SIZE - 1);
    }

    /** Whether a page exists. If so, it becomes the cached page {@link #near}. */
    private boolean hasPage(long number) {
        if (number == nearNumber) {
            return true;
        }
        @Nullable Slot[] found = pages.get(number);
        if (found == null) {
            return false;
        }
        nearNumber = number;
        near = found;
        return true;
    }

    Slot getOrCreate(long number) {
        if (!hasPage(number >> BITS)) {
            pages.put(number >> BITS, new Slot[SIZE]);
            hasPage(number >> BITS);
        }
        int index = indexOf(number);
        Slot slot = near[index];
        if (slot == null) {
            slot = new Slot(number);
            near[index] = slot;
            newest = Math.max(newest, number);
        }
        return slot;
    }

    /** The newest slot, 0 if there is none. */
    long newest() {
        return newest;
    }

    /** The slots from {@code first} to {@code last}, in order. No slot may be added or dropped during the iteration. */
    Iterable<Slot> between(long first, long last) {
        return () -> new Walk(Math.max(first, 0), Math.min(last, newest));
    }

    /** Drops all slots up to {@code number}, and passes each to {@code dropped}. */
    void dropUpTo(long number, Consumer<Slot> dropped) {
        between(0, number).forEach(dropped);
        Map<Long, @Nullable Slot[]> earlier = pages.headMap(number >> BITS);
        earlier.clear();
        nearNumber = -1;
        near = new Slot[0];
        if (hasPage(number >> BITS)) {
            for (int i = 0; i <= indexOf(number); i++) {
                near[i] = null;
            }
        }
        if (newest <= number) {
            newest = 0;
        }
    }

    private final class Walk implements Iterator<Slot> {

        private final long last;
        private long at;
        private @Nullable Slot next;

        Walk(long first, long last) {
            this.last = last;
            this.at = first;
            this.next = find();
        }

        private @Nullable Slot find() {
            while (at <= last) {
                if (hasPage(at >> BITS)) {
                    Slot found = near[indexOf(at)];
                    at++;
                    if (found != null) {
                        return found;
                    }
                } else {
                    Long page = pages.higherKey(at >> BITS);
                    at = page == null ? last + 1 : page << BITS;
                }
            }
            return null;
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public Slot next() {
            Slot found = next;
            if (found == null) {
                throw new NoSuchElementException();
            }
            next = find();
            return found;
        }
    }
}
