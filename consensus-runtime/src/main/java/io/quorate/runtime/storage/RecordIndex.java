package io.quorate.runtime.storage;

import io.quorate.runtime.Invariant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Maps the LSNs of one group to locations in segments, using eight bytes for each record. Not
 * thread-safe.
 */
final class RecordIndex {

    private static final int FIRST_CAPACITY = 64;

    private final List<Run> runs = new ArrayList<>();

    /** The location of a record's header, and the size of its payload. */
    record Entry(Segment segment, long offset, int length) {}

    /** Consecutive records in one segment. */
    private static final class Run {
        private final Segment segment;
        private final long firstLsn;
        private int[] locations = new int[2 * FIRST_CAPACITY];
        private int count;

        Run(Segment segment, long firstLsn) {
            this.segment = segment;
            this.firstLsn = firstLsn;
        }

        long endLsn() {
            return firstLsn + count;
        }

        void add(long offset, int length) {
            Invariant.check(
                    count == 0 || offset > locations[2 * count - 2],
                    "record %d is at byte %d, in front of the one before it",
                    endLsn(),
                    offset);
            if (2 * count == locations.length) {
                locations = Arrays.copyOf(locations, 2 * locations.length);
            }
            locations[2 * count] = (int) offset;
            locations[2 * count + 1] = length;
            count++;
        }

        Entry get(long lsn) {
            Invariant.check(
                    lsn >= firstLsn && lsn < endLsn(),
                    "record %d is looked up among records %d to %d",
                    lsn,
                    firstLsn,
                    endLsn() - 1);
            int at = 2 * (int) (lsn - firstLsn);
            return new Entry(segment, locations[at], locations[at + 1]);
        }
    }

    boolean isEmpty() {
        return runs.isEmpty();
    }

    long firstLsn() {
        return runs.get(0).firstLsn;
    }

    long lastLsn() {
        return last().endLsn() - 1;
    }

    private Run last() {
        return runs.get(runs.size() - 1);
    }

    void add(long lsn, Segment segment, long offset, int length) {
        Invariant.check(
                isEmpty() || lsn == last().endLsn(),
                "record %d is added after record %d",
                lsn,
                isEmpty() ? 0 : lastLsn());
        Invariant.check(
                offset <= Integer.MAX_VALUE, "offset %d in segment %d", offset, segment.number());
        if (isEmpty() || last().segment != segment) {
            runs.add(new Run(segment, lsn));
        }
        last().add(offset, length);
    }

    /** The location of a record that was added and has not been dropped. */
    Entry get(long lsn) {
        int low = 0;
        int high = runs.size() - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (lsn < runs.get(middle).endLsn()) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return runs.get(low).get(lsn);
    }

    /**
     * Drops each segment's entries if all of them are below {@code lsn}.
     *
     * @return whether any segment was dropped
     */
    boolean dropBelow(long lsn) {
        int dropped = 0;
        while (dropped < runs.size() && runs.get(dropped).endLsn() <= lsn) {
            dropped++;
        }
        runs.subList(0, dropped).clear();
        return dropped > 0;
    }

    /** The number of the oldest segment with a record; {@link Long#MAX_VALUE} if there is none. */
    long oldestSegment() {
        return isEmpty() ? Long.MAX_VALUE : runs.get(0).segment.number();
    }
}
