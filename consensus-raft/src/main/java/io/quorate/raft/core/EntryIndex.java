package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory index of the log. For each entry, a row holds its term, its log sequence number (LSN) and its size, and
 * the entry itself while it is cached. Rows are appended and truncated at the end, and dropped at the beginning.
 *
 * <p>The rows form a ring buffer, so that appending and compacting create no garbage.
 */
final class EntryIndex {

    private static final int ROWS_MIN = 64;

    /** The ring shrinks when less than 1/SPARSE of its rows are used. */
    private static final int SPARSE = 32;

    private long first;
    private int size;

    // These arrays have the same length, which is a power of two.
    private long[] terms = new long[ROWS_MIN];
    private long[] lsns = new long[ROWS_MIN];
    private int[] sizes = new int[ROWS_MIN];
    private @Nullable Entry[] entries = new Entry[ROWS_MIN];

    /** Empties the table; the next entry has this index. */
    void startAt(long index) {
        Arrays.fill(entries, null);
        first = index;
        size = 0;
    }

    long first() {
        return first;
    }

    /** The index of the last entry; one less than {@link #first} if the table is empty. */
    long last() {
        return first + size - 1;
    }

    void add(Entry entry, long lsn) {
        check(entry.index() == last() + 1, "entry %d follows %d", entry.index(), last());
        long before = size == 0 ? 0 : lsns[row(last())];
        check(lsn > before, "record numbers grow with the index: %d after %d", lsn, before);
        if (size == terms.length) {
            resize(2 * size);
        }
        size++;
        int row = row(entry.index());
        terms[row] = entry.term();
        lsns[row] = lsn;
        sizes[row] = entry.size();
        entries[row] = entry;
    }

    private void resize(int rows) {
        long[] newTerms = new long[rows];
        long[] newLsns = new long[rows];
        int[] newSizes = new int[rows];
        @Nullable Entry[] newEntries = new Entry[rows];
        for (long index = first; index <= last(); index++) {
            int from = row(index);
            int to = (int) (index & rows - 1);
            newTerms[to] = terms[from];
            newLsns[to] = lsns[from];
            newSizes[to] = sizes[from];
            newEntries[to] = entries[from];
        }
        terms = newTerms;
        lsns = newLsns;
        sizes = newSizes;
        entries = newEntries;
    }

    /** Drops {@code index} and all that follow it. */
    void cutFrom(long index) {
        check(index >= first, "entries are cut from %d on, and begin at %d", index, first);
        check(index <= last() + 1, "entries are cut from %d on, and end at %d", index, last());
        for (long cut = index; cut <= last(); cut++) {
            forget(cut);
        }
        size = (int) (index - first);
    }

    /** Drops the entries below {@code index}. */
    void dropBelow(long index) {
        check(index >= first, "entries below %d are dropped, and begin at %d", index, first);
        check(index <= last() + 1, "entries below %d are dropped, and end at %d", index, last());
        for (long dropped = first; dropped < index; dropped++) {
            forget(dropped);
        }
        size -= (int) (index - first);
        first = index;
        if (terms.length > ROWS_MIN && size < terms.length / SPARSE) {
            resize(Math.max(ROWS_MIN, 2 * Integer.highestOneBit(Math.max(1, size))));
        }
    }

    long term(long index) {
        return terms[row(index)];
    }

    long lsn(long index) {
        return lsns[row(index)];
    }

    int size(long index) {
        return sizes[row(index)];
    }

    /** The entry, if it is in memory. */
    @Nullable
    Entry entry(long index) {
        return entries[row(index)];
    }

    void forget(long index) {
        entries[row(index)] = null;
    }

    private int row(long index) {
        if (index < first || index > last()) {
            throw new IndexOutOfBoundsException("entry " + index + " is not between " + first + " and " + last());
        }
        return (int) (index & terms.length - 1);
    }
}
