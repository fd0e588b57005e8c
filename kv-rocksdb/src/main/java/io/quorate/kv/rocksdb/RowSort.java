package io.quorate.kv.rocksdb;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;

/**
 * Sorts rows by family and key, and keeps only the last row of each key. It is a multikey quicksort on <em>digits</em>
 * of seven bytes, which it caches in one array. A sort that compares the rows would follow three pointers to each key
 * for each comparison, and compare common prefixes again.
 */
final class RowSort {
    private static final int DIGIT_BYTES = Long.BYTES - 1;

    /** The lowest byte of a digit is the number of key bytes above it. */
    private static final long LENGTH_MASK = 0xFF;

    private static final int OVERWRITTEN = -1;

    private final List<Row> rows;

    /** Indexes of {@link #rows}. */
    private final int[] order;

    /** For each element of {@link #order}, its current digit. The first one is the family. */
    private final long[] digits;

    private RowSort(List<Row> rows) {
        this.rows = rows;
        this.order = new int[rows.size()];
        this.digits = new long[rows.size()];
        for (int i = 0; i < order.length; i++) {
            order[i] = i;
            digits[i] = (long) rows.get(i).family() << Byte.SIZE | DIGIT_BYTES;
        }
    }

    /** Passes on the last row of each key, in order. Does not change the list. */
    static void forEachLast(List<Row> rows, Consumer<Row> visitor) {
        RowSort sort = new RowSort(rows);
        sort.sort(0, rows.size(), 0);
        for (int index : sort.order) {
            if (index != OVERWRITTEN) {
                visitor.accept(rows.get(index));
            }
        }
    }

    /**
     * Sorts a range whose rows agree in all digits before the current one.
     *
     * @param nextOffset where the next digit begins in their keys
     */
    private void sort(int begin, int end, int nextOffset) {
        int from = begin;
        int to = end;
        for (int offset = nextOffset; to - from > 1; offset += DIGIT_BYTES) {
            // With a random pivot, no choice of keys makes the recursion deep.
            long pivot = digits[ThreadLocalRandom.current().nextInt(from, to)];
            int equalFrom = partition(from, to, pivot);
            int equalTo = partition(equalFrom, to, pivot + 1);
            sort(from, equalFrom, offset);
            sort(equalTo, to, offset);
            from = equalFrom;
            to = equalTo;
            if (to - from == 1 || (pivot & LENGTH_MASK) < DIGIT_BYTES) {
                keepLast(from, to);
                return;
            }
            loadDigits(from, to, offset);
        }
    }

    /** Moves the digits below {@code bound} to the front, and returns where the others begin. */
    private int partition(int from, int to, long bound) {
        int border = from;
        for (int i = from; i < to; i++) {
            long digit = digits[i];
            int index = order[i];
            // To swap always costs less than a branch that the processor cannot predict.
            digits[i] = digits[border];
            order[i] = order[border];
            digits[border] = digit;
            order[border] = index;
            border += digit < bound ? 1 : 0;
        }
        return border;
    }

    private void keepLast(int from, int to) {
        for (int i = from + 1; i < to; i++) {
            order[from] = Math.max(order[from], order[i]);
            order[i] = OVERWRITTEN;
        }
    }

    private void loadDigits(int from, int to, int offset) {
        for (int i = from; i < to; i++) {
            digits[i] = digit(rows.get(order[i]).key(), offset);
        }
    }

    /** Its sign is flipped, so that signed comparisons give the order of unsigned bytes. */
    private static long digit(Bytes key, int offset) {
        int length = Math.min(DIGIT_BYTES, key.size() - offset);
        long digit = length;
        for (int i = 0; i < length; i++) {
            digit |= Byte.toUnsignedLong(key.get(offset + i)) << (Byte.SIZE * (DIGIT_BYTES - i));
        }
        return digit ^ Long.MIN_VALUE;
    }
}
