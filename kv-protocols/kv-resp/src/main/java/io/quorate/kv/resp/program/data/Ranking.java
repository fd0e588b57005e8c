package io.quorate.kv.resp.program.data;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Sorts elements in memory, and keeps only as many of the first ones as a command needs. Equal elements stay in the
 * order in which they were added. The time and the memory are bounded.
 */
public final class Ranking<T> {

    private static final int COMPARISON_STEPS = 16;

    private final Budget budget;
    private final Comparator<? super T> order;
    private final ToLongFunction<T> bytes;
    private final int kept;
    private final List<T> elements = new ArrayList<>();
    private long stringBytes;

    /**
     * Creates an empty ranking.
     *
     * @param bytes the size of the strings in an element
     * @param kept how many of the first elements are needed
     */
    public Ranking(Budget budget, Comparator<? super T> order, ToLongFunction<T> bytes, long kept) {
        this.budget = budget;
        this.order = order;
        this.bytes = bytes;
        this.kept = (int) Math.min(kept, Integer.MAX_VALUE);
    }

    public void add(T element) {
        elements.add(element);
        stringBytes += bytes.applyAsLong(element);
        if (elements.size() > 2L * kept) {
            sorted();
        }
        budget.checkMemory(elements.size(), stringBytes);
    }

    /** The number of elements currently held, which may exceed {@code kept}. */
    public int size() {
        return elements.size();
    }

    /** Sorts the elements, and returns the first {@code kept} of them. */
    public List<T> sorted() {
        // Charges an upper bound, since the actual number of comparisons may differ between
        // versions of Java.
        int rounds = Integer.SIZE - Integer.numberOfLeadingZeros(elements.size());
        budget.spend(rounds * ((long) COMPARISON_STEPS * elements.size() + stringBytes / 16));
        elements.sort(order);
        while (elements.size() > kept) {
            stringBytes -= bytes.applyAsLong(elements.remove(elements.size() - 1));
        }
        return elements;
    }
}
