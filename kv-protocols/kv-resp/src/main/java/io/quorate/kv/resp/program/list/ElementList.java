package io.quorate.kv.resp.program.list;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Tree;
import java.util.BitSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;

/** A list in a {@link Tree}. Each element is the value of a cell with an empty key. */
public final class ElementList {

    private final Tree tree;

    public ElementList(Tree tree) {
        this.tree = tree;
    }

    public long size() {
        return tree.size();
    }

    public boolean isEmpty() {
        return tree.isEmpty();
    }

    public void append(Bytes element) {
        push(End.RIGHT, element);
    }

    void push(End end, Bytes element) {
        tree.insert(end == End.LEFT ? 0 : size(), element);
    }

    /** Removes the element at an end of a list that is not empty. */
    Bytes pop(End end) {
        Bytes element = tree.at(end == End.LEFT ? 0 : size() - 1).value();
        drop(end, 1);
        return element;
    }

    /** Removes {@code count} elements at one end. */
    void drop(End end, long count) {
        long first = end == End.LEFT ? 0 : size() - count;
        tree.removeRange(first, first + count);
    }

    /** Visits the elements from left to right, until the visitor returns false. */
    public void forEach(Predicate<Bytes> visitor) {
        forEach(End.LEFT, size(), visitor);
    }

    /** As {@link #forEach(Predicate)}, without the first {@code skipped} elements. */
    public void forEachFrom(long skipped, Predicate<Bytes> visitor) {
        tree.forEach(skipped, size(), false, (key, value) -> visitor.test(value));
    }

    /** Visits at most {@code count} elements, starting at one end, until the visitor returns false. */
    void forEach(End end, long count, Predicate<Bytes> visitor) {
        long visits = Math.min(count, size());
        long first = end == End.LEFT ? 0 : size() - visits;
        tree.forEach(first, first + visits, end == End.RIGHT, (key, value) -> visitor.test(value));
    }

    /**
     * Visits the indexes of the elements that equal {@code wanted}, until the visitor returns false. It compares at
     * most {@code comparisonsMax} elements, starting at the given end.
     */
    void search(End end, long comparisonsMax, Bytes wanted, LongPredicate visitor) {
        long[] compared = {0};
        forEach(end, comparisonsMax, element -> {
            long offset = compared[0]++;
            return !element.equals(wanted) || visitor.test(index(end, offset));
        });
    }

    /** The index of the first element that equals {@code wanted}; -1 if there is none. */
    long indexOf(Bytes wanted) {
        long[] found = {-1};
        search(End.LEFT, size(), wanted, index -> {
            found[0] = index;
            return false;
        });
        return found[0];
    }

    /**
     * Removes at most {@code countMax} elements that equal {@code unwanted}, starting at the given end. Returns how
     * many were removed.
     */
    long remove(End end, long countMax, Bytes unwanted) {
        // The call's work limit stops the search long before an offset overflows an int.
        BitSet offsets = new BitSet();
        long[] count = {0};
        search(end, size(), unwanted, index -> {
            offsets.set((int) index(end, index));
            return ++count[0] < countMax;
        });
        int last = offsets.length() - 1;
        while (last >= 0) {
            int first = offsets.previousClearBit(last) + 1;
            long from = Math.min(index(end, first), index(end, last));
            tree.removeRange(from, from + last - first + 1);
            last = offsets.previousSetBit(first - 1);
        }
        return count[0];
    }

    /** Converts an offset from an end to an index, or an index to such an offset. */
    private long index(End end, long offset) {
        return end == End.LEFT ? offset : size() - 1 - offset;
    }
}
