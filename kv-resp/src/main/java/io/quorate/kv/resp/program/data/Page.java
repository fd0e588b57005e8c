package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import java.util.Arrays;
import java.util.Objects;

/**
 * A node of a {@link Tree}: a sequence of cells, kept in its stored form and edited in place.
 *
 * <p>The stored form is one byte, 0 for a leaf and 1 for an inner page, and then the cells. A cell
 * is the length of its key and of its value as varints, the key, and the value. In an inner page, a
 * cell stands for a child: its key is a lower bound for the child's keys (ignored in the first
 * cell), and its value is the child's page number and the number of leaf cells below it.
 */
final class Page {

    private static final byte LEAF = 0;
    private static final byte INNER = 1;
    private static final int LEAF_BYTES_MAX = 1 << 10;
    private static final int INNER_BYTES_MAX = 2 << 10;
    private static final int NUMBER_BYTES = 6;
    private static final int COUNT_BYTES = 5;

    private byte[] data;

    /** The offset of each cell, and then the end of the last one. */
    private int[] starts = new int[16];

    private int cells;

    private Page(byte[] data) {
        this.data = data;
        int at = 1;
        while (at < data.length) {
            starts[cells++] = at;
            reserveCell();
            int valueLength = afterVarint(at);
            at = afterVarint(valueLength) + varint(at) + varint(valueLength);
        }
        starts[cells] = at;
    }

    static Page empty(boolean isLeaf) {
        return new Page(new byte[] {isLeaf ? LEAF : INNER});
    }

    static Page decode(Bytes stored) {
        return new Page(stored.toByteArray());
    }

    static boolean isLeaf(Bytes stored) {
        return stored.get(0) == LEAF;
    }

    Bytes encode() {
        return copy(0, bytes());
    }

    boolean isLeaf() {
        return data[0] == LEAF;
    }

    int cells() {
        return cells;
    }

    int bytes() {
        return starts[cells];
    }

    /** The size beyond which a page is split, if it has enough cells. */
    int bytesMax() {
        return isLeaf() ? LEAF_BYTES_MAX : INNER_BYTES_MAX;
    }

    /**
     * Whether the page is too large, and has enough cells to split: one for each half of a leaf, or
     * two for each half of an inner page.
     */
    boolean needsSplit() {
        return bytes() > bytesMax() && cells >= 2 * cellsMin();
    }

    private int cellsMin() {
        return isLeaf() ? 1 : 2;
    }

    Bytes key(int cell) {
        return copy(keyStart(cell), valueStart(cell));
    }

    Bytes value(int cell) {
        return copy(valueStart(cell), starts[cell + 1]);
    }

    /** As {@link #value}, without a copy. It is valid until the page changes. */
    Bytes sharedValue(int cell) {
        return Bytes.wrap(data, valueStart(cell), starts[cell + 1] - valueStart(cell));
    }

    /** Replaces a part of a value. */
    void overwrite(int cell, int offset, Bytes patch) {
        Objects.checkFromIndexSize(offset, patch.size(), starts[cell + 1] - valueStart(cell));
        patch.copyTo(data, valueStart(cell) + offset);
    }

    int compareKey(int cell, Bytes key) {
        return Bytes.wrap(data, keyStart(cell), varint(starts[cell])).compareTo(key);
    }

    /**
     * The first cell at or after {@code from} whose key is greater than {@code key}, or equal to it
     * if {@code includesEqual} is set.
     */
    int search(int from, Bytes key, boolean includesEqual) {
        int low = from;
        int high = cells;
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = compareKey(middle, key);
            if (order > 0 || (order == 0 && includesEqual)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    long child(int cell) {
        return number(starts[cell + 1] - COUNT_BYTES - NUMBER_BYTES, NUMBER_BYTES);
    }

    /** The number of leaf cells in the subtree of a cell; 1 in a leaf. */
    long count(int cell) {
        return isLeaf() ? 1 : number(starts[cell + 1] - COUNT_BYTES, COUNT_BYTES);
    }

    void setCount(int cell, long count) {
        putNumber(data, starts[cell + 1] - COUNT_BYTES, COUNT_BYTES, count);
    }

    /** The sum of {@link #count} over all cells before the given one. */
    long countBefore(int cell) {
        if (isLeaf()) {
            return cell;
        }
        long count = 0;
        for (int i = 0; i < cell; i++) {
            count += count(i);
        }
        return count;
    }

    long total() {
        return countBefore(cells);
    }

    void insertChild(int cell, Bytes lowerBound, long number, long count) {
        byte[] value = new byte[NUMBER_BYTES + COUNT_BYTES];
        putNumber(value, 0, NUMBER_BYTES, number);
        putNumber(value, NUMBER_BYTES, COUNT_BYTES, count);
        insert(cell, lowerBound, Bytes.wrap(value));
    }

    void insert(int cell, Bytes key, Bytes value) {
        int at = starts[cell];
        int length =
                varintBytes(key.size()) + varintBytes(value.size()) + key.size() + value.size();
        int end = bytes();
        if (end + length > data.length) {
            data = Arrays.copyOf(data, end + length + LEAF_BYTES_MAX / 4);
        }
        System.arraycopy(data, at, data, at + length, end - at);
        int keyStart = putVarint(putVarint(at, key.size()), value.size());
        key.copyTo(data, keyStart);
        value.copyTo(data, keyStart + key.size());
        cells++;
        reserveCell();
        for (int i = cells; i > cell; i--) {
            starts[i] = starts[i - 1] + length;
        }
    }

    /** Removes the cells from {@code from} (inclusive) to {@code to} (exclusive). */
    void remove(int from, int to) {
        int length = starts[to] - starts[from];
        System.arraycopy(data, starts[to], data, starts[from], bytes() - starts[to]);
        for (int i = to; i <= cells; i++) {
            starts[i - (to - from)] = starts[i] - length;
        }
        cells -= to - from;
    }

    /**
     * Moves the cells of roughly the second half of the bytes to a new page, and returns the new
     * page.
     */
    Page split() {
        int cell = cellsMin();
        while (cell < cells - cellsMin() && starts[cell] < bytes() / 2) {
            cell++;
        }
        byte[] right = Arrays.copyOfRange(data, starts[cell] - 1, bytes());
        right[0] = data[0];
        cells = cell;
        return new Page(right);
    }

    /**
     * The shortest key that is greater than all keys of this page, and not greater than any key of
     * the next page.
     */
    Bytes separatorFrom(Page next) {
        Bytes first = next.key(0);
        if (!isLeaf()) {
            return first;
        }
        Bytes last = key(cells - 1);
        int common = 0;
        while (common < last.size()
                && common < first.size()
                && last.get(common) == first.get(common)) {
            common++;
        }
        return first.slice(0, Math.min(first.size(), common + 1));
    }

    /** Appends the cells of the next page, whose lower bound in the parent is {@code separator}. */
    void append(Page next, Bytes separator) {
        for (int i = 0; i < next.cells; i++) {
            insert(cells, i == 0 && !isLeaf() ? separator : next.key(i), next.value(i));
        }
    }

    private void reserveCell() {
        if (cells == starts.length) {
            starts = Arrays.copyOf(starts, 4 * cells);
        }
    }

    private Bytes copy(int from, int to) {
        return from == to ? Bytes.EMPTY : Bytes.wrap(Arrays.copyOfRange(data, from, to));
    }

    private int keyStart(int cell) {
        return afterVarint(afterVarint(starts[cell]));
    }

    private int valueStart(int cell) {
        return keyStart(cell) + varint(starts[cell]);
    }

    private int varint(int at) {
        return data[at] >= 0 ? data[at] : (data[at] & 0x7F) | varint(at + 1) << 7;
    }

    private int afterVarint(int start) {
        int at = start;
        while (data[at] < 0) {
            at++;
        }
        return at + 1;
    }

    private int putVarint(int start, int value) {
        int at = start;
        int rest = value;
        for (; rest > 0x7F; rest >>>= 7) {
            data[at++] = (byte) (rest | 0x80);
        }
        data[at] = (byte) rest;
        return at + 1;
    }

    private static int varintBytes(int value) {
        return (Integer.SIZE - Integer.numberOfLeadingZeros(value | 1) + 6) / 7;
    }

    private long number(int at, int bytes) {
        long number = 0;
        for (int i = at; i < at + bytes; i++) {
            number = number << Byte.SIZE | Byte.toUnsignedLong(data[i]);
        }
        return number;
    }

    private static void putNumber(byte[] target, int at, int bytes, long number) {
        for (int i = 0; i < bytes; i++) {
            target[at + i] = (byte) (number >>> (Byte.SIZE * (bytes - 1 - i)));
        }
    }
}
