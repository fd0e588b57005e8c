package io.quorate.runtime.feed;

import io.quorate.api.FeedPlace;
import io.quorate.api.PlaceGoneException;
import io.quorate.api.Position;
import io.quorate.runtime.Invariant;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The latest events of a replica, up to a number of bytes. Thread-safe.
 *
 * <p>Invariant: it holds every event after the floor up to {@link #end}, in order.
 */
final class FeedRing {
    private static final int CELLS_MIN = 16;
    private static final int CELLS_MAX = 1 << 30;

    private final long askedBytes;
    private long bytesMax;

    /** Its length is a power of two. */
    private @Nullable Entry[] cells = new Entry[CELLS_MIN];

    private int head;
    private int count;
    private long bytes;
    private Entry floor = Entry.after(0);
    private long end;

    FeedRing(long bytesMax) {
        this.askedBytes = bytesMax;
        this.bytesMax = bytesMax;
    }

    long askedBytes() {
        return askedBytes;
    }

    synchronized void resize(long newBytesMax) {
        bytesMax = newBytesMax;
        trim();
    }

    synchronized Entry floor() {
        return floor;
    }

    /** Adds all events after the end, up to and including those at {@code index}. */
    synchronized void append(List<Entry> events, long index) {
        Invariant.check(
                events.isEmpty() || events.get(0).index() > end,
                "the feed has reached position %d, and gets an earlier event up to %d",
                end,
                index);
        for (Entry event : events) {
            add(event);
            trim();
        }
        end = Math.max(end, index);
    }

    private void add(Entry event) {
        if (count == cells.length) {
            @Nullable Entry[] larger = new Entry[2 * count];
            for (int i = 0; i < count; i++) {
                larger[i] = get(i);
            }
            cells = larger;
            head = 0;
        }
        cells[cellOf(count++)] = event;
        bytes += event.heapBytes();
    }

    private void trim() {
        while (bytes > bytesMax || count == CELLS_MAX) {
            dropOldest();
        }
    }

    private void dropOldest() {
        Entry oldest = get(0);
        floor = oldest.withoutEvent();
        bytes -= oldest.heapBytes();
        cells[head] = null;
        head = cellOf(1);
        count--;
    }

    /** Begins again at a state whose events are unknown. */
    synchronized void restartAt(long index) {
        cells = new Entry[CELLS_MIN];
        head = 0;
        count = 0;
        bytes = 0;
        floor = Entry.after(index);
        end = index;
    }

    /**
     * The first event after a place; the end if no event lies before it; null if the place is not
     * before the end.
     *
     * @throws PlaceGoneException if events after the place may be missing
     */
    synchronized @Nullable Entry next(Entry place, LongFunction<Position> positions) {
        if (floor.isAfter(place)) {
            FeedPlace oldest = floor.place(positions);
            throw new PlaceGoneException(place.place(positions), oldest);
        }
        int low = 0;
        for (int high = count; low < high; ) {
            int middle = (low + high) >>> 1;
            if (get(middle).isAfter(place)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        if (low < count) {
            return get(low);
        }
        return end > place.index() ? Entry.after(end) : null;
    }

    private Entry get(int offset) {
        return Objects.requireNonNull(cells[cellOf(offset)]);
    }

    private int cellOf(int offset) {
        return (head + offset) & (cells.length - 1);
    }
}
