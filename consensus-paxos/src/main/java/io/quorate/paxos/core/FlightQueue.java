package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A queue of the proposals in flight, which have consecutive slots. */
final class FlightQueue {

    /** A ring buffer, indexed by the slot modulo its length, which is a power of two. */
    private @Nullable Flight[] ring = new Flight[64];

    private long first = 1;
    private long end = 1;

    /** The slot of the oldest proposal or, if the queue is empty, of the next proposal to be added. */
    long first() {
        return first;
    }

    /** The slot that follows the newest proposal. */
    long end() {
        return end;
    }

    boolean isEmpty() {
        return first == end;
    }

    /** Sets the slot of the next proposal to be added. Call it only while the queue is empty. */
    void startAt(long slot) {
        first = slot;
        end = slot;
    }

    /** The proposal in a slot; null if the queue has none for that slot. */
    @Nullable
    Flight get(long slot) {
        return slot >= first && slot < end ? ring[indexOf(slot)] : null;
    }

    /** The proposal in a slot, which must be in the queue. */
    Flight at(long slot) {
        Flight flight = Objects.requireNonNull(ring[indexOf(slot)]);
        long found = flight.item.slot();
        check(found == slot, "one proposal per slot: %d is in the place of %d", found, slot);
        return flight;
    }

    private int indexOf(long slot) {
        return (int) slot & (ring.length - 1);
    }

    /** Appends the proposal for the slot {@link #end}. */
    void addLast(Flight flight) {
        if (end - first == ring.length) {
            grow();
        }
        ring[indexOf(end)] = flight;
        end++;
    }

    private void grow() {
        @Nullable Flight[] old = ring;
        ring = Arrays.copyOf(old, 2 * old.length);
        for (long slot = first; slot < end; slot++) {
            ring[indexOf(slot)] = old[(int) slot & (old.length - 1)];
        }
    }

    void removeFirst() {
        ring[indexOf(first)] = null;
        first++;
    }
}
