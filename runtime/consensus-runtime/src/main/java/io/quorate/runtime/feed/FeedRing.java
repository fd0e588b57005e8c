package io.quorate.runtime.feed;

import io.quorate.runtime.Invariant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The latest events of a replica, up to a number of bytes. Thread-safe.
 *
 * <p>Invariant: it holds every event after the floor up to {@link #end}, in order.
 */
final class FeedRing {
    private static final int CELLS_MIN = 16;
    private static final int CELLS_MAX = 1 << 30;

    private final long bytesMax;

    /** Its length is a power of two. */
    private @Nullable Entry[] cells = new Entry[CELLS_MIN];

    private int head;
    private int count;
    private long bytes;
    private Entry floor = Entry.after(0);
    private long end;

    FeedRing(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    synchronized long bytes() {
        return bytes;
    }

    /** Drops the oldest events beyond that size, and their cells. The ring may grow again. */
    synchronized void shrinkTo(long keptBytes) {
        trim(keptBytes);
        int length = Math.max(CELLS_MIN, 2 * Integer.highestOneBit(count));
        if (length < cells.length) {
            resize(length);
        }
    }

    synchronized Entry floor() {
        return floor;
    }

    synchronized long end() {
        return end;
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
            trim(bytesMax);
        }
        end = Math.max(end, index);
    }

    private void add(Entry event) {
        if (count == cells.length) {
            resize(2 * count);
        }
        cells[cellOf(count++)] = event;
        bytes += event.heapBytes();
    }

    private void resize(int length) {
        @Nullable Entry[] resized = new Entry[length];
        for (int i = 0; i < count; i++) {
            resized[i] = get(i);
        }
        cells = resized;
        head = 0;
    }

    private void trim(long keptBytes) {
        while (bytes > keptBytes || count == CELLS_MAX) {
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
     * The first event after a place; the end if no event lies before it; null if the place is not before the end; and
     * the place itself if events after it may be missing.
     */
    synchronized @Nullable Entry next(Entry place) {
        if (floor.isAfter(place)) {
            return place;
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
