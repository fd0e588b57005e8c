package io.quorate.support.session;

import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A sliding window that maps sequence numbers to values. It holds only numbers above a floor, which never decreases.
 * Memory use grows with the distance from the floor to the highest number, so the caller must limit that distance. Not
 * thread-safe.
 */
public final class SequenceWindow<T> {

    /** A ring whose length is a power of two; a number's low bits are its index. */
    private @Nullable Object[] ring = new Object[2];

    private long floor;

    /** Creates an empty window for the numbers above {@code floor}. */
    public SequenceWindow(long floor) {
        this.floor = floor;
    }

    /** The highest number that can no longer have a value. */
    public long floor() {
        return floor;
    }

    /** The value for a number; null if there is none. */
    // The cast is safe: only put() stores values, and it takes only a T.
    @SuppressWarnings("unchecked")
    public @Nullable T get(long sequence) {
        return covers(sequence) ? (T) ring[index(sequence)] : null;
    }

    /** Sets the value for a number above the floor. */
    public void put(long sequence, T value) {
        if (sequence <= floor) {
            throw new IllegalArgumentException(sequence + " is not above " + floor);
        }
        while (!covers(sequence)) {
            grow();
        }
        ring[index(sequence)] = value;
    }

    /** Removes the value for a number, if there is one. */
    public void remove(long sequence) {
        if (covers(sequence)) {
            ring[index(sequence)] = null;
        }
    }

    /** Raises the floor, and reports the numbers that lose their values, in ascending order. */
    public void raiseFloor(long newFloor, LongConsumer removed) {
        for (long i = 1; i <= Math.min(ring.length, newFloor - floor); i++) {
            if (ring[index(floor + i)] != null) {
                ring[index(floor + i)] = null;
                removed.accept(floor + i);
            }
        }
        floor = Math.max(floor, newFloor);
    }

    /** Visits the values with their numbers, in ascending order. */
    public void forEach(ObjLongConsumer<T> visitor) {
        for (int i = 1; i <= ring.length; i++) {
            T value = get(floor + i);
            if (value != null) {
                visitor.accept(value, floor + i);
            }
        }
    }

    private boolean covers(long sequence) {
        return sequence > floor && sequence - floor <= ring.length;
    }

    private int index(long sequence) {
        return (int) sequence & (ring.length - 1);
    }

    private void grow() {
        @Nullable Object[] larger = new Object[Math.multiplyExact(ring.length, 2)];
        forEach((value, sequence) -> larger[(int) sequence & (larger.length - 1)] = value);
        ring = larger;
    }
}
