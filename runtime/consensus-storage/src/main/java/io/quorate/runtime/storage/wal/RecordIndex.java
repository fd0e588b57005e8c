package io.quorate.runtime.storage.wal;

import io.quorate.runtime.Invariant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Maps the LSNs of one group to locations in segments, using eight bytes for each record. Not thread-safe.
 *
 * <p>Invariant: the {@linkplain Run runs} (consecutive records in one segment) are ordered by LSN, and none is empty.
 * There are gaps between them only during the recovery of a shared log.
 */
public final class RecordIndex {

    private static final int FIRST_CAPACITY = 4;

    private final List<Run> runs = new ArrayList<>(1);
    private long bytes;

    /** The location of a record's header, and the size of its payload. */
    public record Entry(Segment segment, long offset, int length) {}

    /** Consecutive records in one segment, from {@code firstLsn} to before {@code endLsn}. */
    record Extent(long firstLsn, long endLsn, long bytes) {}

    /** Consecutive records in one segment. */
    private static final class Run {
        private final Segment segment;

        /** The LSN of the record whose (offset, length) pair is first in {@link #locations}. */
        private final long baseLsn;

        private long firstLsn;
        private int[] locations = new int[2 * FIRST_CAPACITY];
        private int count;
        private long bytes;

        Run(Segment segment, long firstLsn) {
            this.segment = segment;
            this.baseLsn = firstLsn;
            this.firstLsn = firstLsn;
        }

        long endLsn() {
            return baseLsn + count;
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
            bytes += WalFormat.recordSize(length);
        }

        Entry get(long lsn) {
            Invariant.check(
                    lsn >= firstLsn && lsn < endLsn(),
                    "record %d is looked up among records %d to %d",
                    lsn,
                    firstLsn,
                    endLsn() - 1);
            int at = 2 * (int) (lsn - baseLsn);
            return new Entry(segment, locations[at], locations[at + 1]);
        }

        /** Drops the records below {@code lsn}, and returns their size. */
        long dropBelow(long lsn) {
            long before = bytes;
            for (; firstLsn < lsn; firstLsn++) {
                bytes -= WalFormat.recordSize(locations[2 * (int) (firstLsn - baseLsn) + 1]);
            }
            return before - bytes;
        }

        /** Removes the records below {@code lsn} from this {@code Run}, and returns them as a new one. */
        Run splitBelow(long lsn) {
            Run head = new Run(segment, firstLsn);
            for (long each = firstLsn; each < lsn; each++) {
                head.add(get(each).offset(), get(each).length());
            }
            dropBelow(lsn);
            return head;
        }
    }

    boolean isEmpty() {
        return runs.isEmpty();
    }

    long firstLsn() {
        return runs.get(0).firstLsn;
    }

    long lastLsn() {
        return runs.get(runs.size() - 1).endLsn() - 1;
    }

    /** The space that the records take in their segments. */
    long bytes() {
        return bytes;
    }

    /** Adds the record after the last one. */
    void add(long lsn, Segment segment, long offset, int length) {
        Invariant.check(
                isEmpty() || lsn == lastLsn() + 1,
                "record %d is added after record %d",
                lsn,
                isEmpty() ? 0 : lastLsn());
        insert(runs.size(), lsn, segment, offset, length);
    }

    /**
     * Adds a record with any LSN, or changes its location if it is indexed already. The new location must be later in
     * the log than all locations added before.
     */
    void place(long lsn, Segment segment, long offset, int length) {
        int at = runAtOrAfter(lsn);
        if (at < runs.size() && runs.get(at).firstLsn <= lsn) {
            Run old = runs.get(at);
            if (old.firstLsn < lsn) {
                runs.add(at++, old.splitBelow(lsn));
            }
            bytes -= old.dropBelow(lsn + 1);
            if (old.firstLsn == old.endLsn()) {
                runs.remove(at);
            }
        }
        insert(at, lsn, segment, offset, length);
    }

    /** Adds a record in front of the run with index {@code at}. */
    private void insert(int at, long lsn, Segment segment, long offset, int length) {
        Invariant.check(offset <= Integer.MAX_VALUE, "offset %d in segment %d", offset, segment.number());
        Run run = at == 0 ? null : runs.get(at - 1);
        if (run == null || run.segment != segment || run.endLsn() != lsn) {
            run = new Run(segment, lsn);
            runs.add(at, run);
        }
        run.add(offset, length);
        bytes += WalFormat.recordSize(length);
    }

    /** The location of a record that was added and has not been dropped. */
    Entry get(long lsn) {
        return runs.get(Math.min(runAtOrAfter(lsn), runs.size() - 1)).get(lsn);
    }

    private int runAtOrAfter(long lsn) {
        int low = 0;
        int high = runs.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (lsn < runs.get(middle).endLsn()) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /**
     * Drops the records below {@code lsn}.
     *
     * @return whether a whole {@link Run} (consecutive records in one segment) was dropped, so that its segment may no
     *     longer be needed
     */
    boolean dropBelow(long lsn) {
        List<Run> dropped = runs.subList(0, runAtOrAfter(lsn));
        boolean any = !dropped.isEmpty();
        dropped.forEach(run -> bytes -= run.bytes);
        dropped.clear();
        if (!isEmpty()) {
            bytes -= runs.get(0).dropBelow(lsn);
        }
        return any;
    }

    /** The lowest LSN from {@code from} on that is not indexed. */
    long firstMissing(long from) {
        long next = from;
        for (Run run : runs) {
            next = run.firstLsn == next ? run.endLsn() : next;
        }
        return next;
    }

    /** The number of the oldest segment with a record; {@link Long#MAX_VALUE} if there is none. */
    long oldestSegment() {
        long oldest = Long.MAX_VALUE;
        for (Run run : runs) {
            oldest = Math.min(oldest, run.segment.number());
        }
        return oldest;
    }

    /** The records in one segment. */
    List<Extent> extentsIn(long segment) {
        List<Extent> extents = new ArrayList<>();
        for (Run run : runs) {
            if (run.segment.number() == segment) {
                extents.add(new Extent(run.firstLsn, run.endLsn(), run.bytes));
            }
        }
        return extents;
    }
}
