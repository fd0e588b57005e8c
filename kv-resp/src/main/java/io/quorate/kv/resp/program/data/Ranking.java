package io.quorate.kv.resp.program.data;

import io.quorate.kv.KvError;
import io.quorate.kv.KvException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Sorts elements in memory, and keeps only as many of the first ones as a command needs. Equal
 * elements stay in the order in which they were added. The time and the memory are bounded.
 */
public final class Ranking<T> {

    /** The heap that one command may fill with elements. */
    private static final long HELD_BYTES_MAX = 48 << 20;

    /** The approximate heap size of an element, excluding its strings. */
    private static final int OVERHEAD_BYTES = 128;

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

    /**
     * Throws if this many elements, with strings of this total size, would take too much memory.
     */
    public static void checkMemory(long elements, long stringBytes) {
        if (elements * OVERHEAD_BYTES + stringBytes > HELD_BYTES_MAX) {
            throw new KvException(
                    new KvError.Invalid(
                            "the command needs more than "
                                    + HELD_BYTES_MAX
                                    + " bytes of memory; ask for fewer elements at once"));
        }
    }

    public void add(T element) {
        elements.add(element);
        stringBytes += bytes.applyAsLong(element);
        if (elements.size() > 2L * kept) {
            sorted();
        }
        checkMemory(elements.size(), stringBytes);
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
