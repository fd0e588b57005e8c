package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node of a {@link Tree}: a sequence of cells, kept in its stored form. The first edit copies that form, and later
 * ones work in place.
 *
 * <p>The stored form is one byte, 0 for a leaf and 1 for an inner page, and then the cells. A cell is the length of its
 * key and of its value as varints, the key, and the value. In an inner page, a cell stands for a child: its key is a
 * lower bound for the child's keys (ignored in the first cell), and its value is the child's {@link Corrections}, if
 * any, its page number (6 bytes), and the number of leaf cells below it (5 bytes).
 */
final class Page {

    private static final byte LEAF = 0;
    private static final byte INNER = 1;
    private static final int LEAF_BYTES_MAX = 1 << 10;
    private static final int INNER_BYTES_MAX = 2 << 10;
    private static final int NUMBER_BYTES = 6;
    private static final int COUNT_BYTES = 5;

    /** The room that a page gets beyond its size if it grows again. */
    private static final int SPARE_BYTES = LEAF_BYTES_MAX / 4;

    /** The stored form, and then any spare room. */
    private Bytes data;

    /** The array of {@link #data} if it may be edited; null while that is shared. */
    private byte @Nullable [] own;

    /** The offset of each cell, and then the end of the last one. */
    private int[] starts;

    private int cells;

    private Page(Bytes data) {
        this.data = data;
        this.starts = new int[4 + Math.min(data.size(), bytesMax()) / 16];
        int at = 1;
        while (at < data.size()) {
            starts[cells++] = at;
            reserveCell();
            at = afterCell(at);
        }
        starts[cells] = at;
    }

    static Page empty(boolean isLeaf) {
        return new Page(Bytes.wrap(new byte[] {isLeaf ? LEAF : INNER}));
    }

    static Page decode(Bytes stored) {
        return new Page(stored);
    }

    static boolean isLeaf(Bytes stored) {
        return stored.get(0) == LEAF;
    }

    /** The stored form. It has no spare room, since a store may keep it. */
    Bytes encode() {
        if (own == null || own.length > bytes()) {
            return copy(0, bytes());
        }
        own = null;
        return data;
    }

    /** The stored form, followed by a trailer. */
    Bytes encode(Bytes trailer) {
        return data.slice(0, bytes()).concat(trailer);
    }

    boolean isLeaf() {
        return isLeaf(data);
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
     * Whether the page is too large, and has enough cells to split: one for each half of a leaf, or two for each half
     * of an inner page.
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
        return data.slice(valueStart(cell), starts[cell + 1]);
    }

    /** Replaces a part of a value. */
    void overwrite(int cell, int offset, Bytes patch) {
        Objects.checkFromIndexSize(offset, patch.size(), starts[cell + 1] - valueStart(cell));
        patch.copyTo(editable(), valueStart(cell) + offset);
    }

    int compareKey(int cell, Bytes key) {
        int start = keyStart(cell);
        int length = varint(starts[cell]);
        int common = Math.min(length, key.size());
        int at = 0;
        while (at + Long.BYTES <= common && data.getLong(start + at) == key.getLong(at)) {
            at += Long.BYTES;
        }
        while (at < common && data.get(start + at) == key.get(at)) {
            at++;
        }
        return at < common ? Byte.compareUnsigned(data.get(start + at), key.get(at)) : length - key.size();
    }

    /**
     * The first cell at or after {@code from} whose key is greater than {@code key}, or equal to it if
     * {@code includesEqual} is set.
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
        return numberBefore(starts[cell + 1] - COUNT_BYTES, NUMBER_BYTES);
    }

    /** The number of leaf cells in the subtree of a cell; 1 in a leaf. */
    long count(int cell) {
        return isLeaf() ? 1 : numberBefore(starts[cell + 1], COUNT_BYTES);
    }

    void setCount(int cell, long count) {
        putNumber(editable(), starts[cell + 1] - COUNT_BYTES, COUNT_BYTES, count);
    }

    /** The {@link Corrections} of a child. They are valid until the page changes. */
    Bytes corrections(int cell) {
        return data.slice(valueStart(cell), starts[cell + 1] - COUNT_BYTES - NUMBER_BYTES);
    }

    void setCorrections(int cell, Bytes corrections) {
        if (!corrections.equals(corrections(cell))) {
            int end = starts[cell + 1];
            replace(cell, cell + 1, key(cell), corrections.concat(data.slice(end - COUNT_BYTES - NUMBER_BYTES, end)));
        }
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
        replace(cell, cell, key, value);
    }

    /** Replaces the cells from {@code from} (inclusive) to {@code to} (exclusive) by one cell. */
    void replace(int from, int to, Bytes key, Bytes value) {
        int length = varintBytes(key.size()) + varintBytes(value.size()) + key.size() + value.size();
        splice(from, to, 1, length);
        byte[] target = editable();
        int keyStart = putVarint(target, putVarint(target, starts[from], key.size()), value.size());
        key.copyTo(target, keyStart);
        value.copyTo(target, keyStart + key.size());
    }

    /** Removes the cells from {@code from} (inclusive) to {@code to} (exclusive). */
    void remove(int from, int to) {
        splice(from, to, 0, 0);
    }

    /** Replaces a range of cells by the room for no cell or one, of this length. */
    private void splice(int from, int to, int newCells, int length) {
        int at = starts[from];
        int growth = at + length - starts[to];
        int size = bytes() + growth;
        Bytes tail = data.slice(starts[to], bytes());
        if (own == null || size > own.length) {
            own = new byte[own == null ? size : size + SPARE_BYTES];
            data.slice(0, at).copyTo(own, 0);
            data = Bytes.wrap(own);
        }
        tail.copyTo(own, at + length);

        int moved = cells + 1 - to;
        cells += newCells - (to - from);
        reserveCell();
        System.arraycopy(starts, to, starts, from + newCells, moved);
        for (int i = from + newCells; i <= cells; i++) {
            starts[i] += growth;
        }
    }

    private byte[] editable() {
        if (own == null) {
            own = data.slice(0, bytes()).toByteArray();
            data = Bytes.wrap(own);
        }
        return own;
    }

    /** Moves the cells of roughly the second half of the bytes to a new page, and returns the new page. */
    Page split() {
        int cell = cellsMin();
        while (cell < cells - cellsMin() && starts[cell] < bytes() / 2) {
            cell++;
        }
        byte[] right = data.slice(starts[cell] - 1, bytes()).toByteArray();
        right[0] = data.get(0);
        cells = cell;
        return new Page(Bytes.wrap(right));
    }

    /** The shortest key that is greater than all keys of this page, and not greater than any key of the next page. */
    Bytes separatorFrom(Page next) {
        Bytes first = next.key(0);
        if (!isLeaf()) {
            return first;
        }
        Bytes last = key(cells - 1);
        int common = 0;
        while (common < last.size() && common < first.size() && last.get(common) == first.get(common)) {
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
            starts = Arrays.copyOf(starts, 2 * cells);
        }
    }

    private Bytes copy(int from, int to) {
        return Bytes.wrap(data.slice(from, to).toByteArray());
    }

    private int keyStart(int cell) {
        return afterVarint(afterVarint(starts[cell]));
    }

    private int valueStart(int cell) {
        return keyStart(cell) + varint(starts[cell]);
    }

    private int afterCell(int start) {
        int first = data.get(start);
        int second = data.get(start + 1);
        if (first >= 0 && second >= 0) {
            return start + 2 + first + second;
        }
        int valueLength = afterVarint(start);
        return afterVarint(valueLength) + varint(start) + varint(valueLength);
    }

    private int varint(int at) {
        int first = data.get(at);
        return first >= 0 ? first : (first & 0x7F) | varint(at + 1) << 7;
    }

    private int afterVarint(int start) {
        int at = start;
        while (data.get(at) < 0) {
            at++;
        }
        return at + 1;
    }

    private static int putVarint(byte[] target, int start, int value) {
        int at = start;
        int rest = value;
        for (; rest > 0x7F; rest >>>= 7) {
            target[at++] = (byte) (rest | 0x80);
        }
        target[at] = (byte) rest;
        return at + 1;
    }

    private static int varintBytes(int value) {
        return (Integer.SIZE - Integer.numberOfLeadingZeros(value | 1) + 6) / 7;
    }

    /** Reads a number of an inner cell, which has at least eight bytes of the page before its end. */
    private long numberBefore(int end, int bytes) {
        return data.getLong(end - Long.BYTES) & ((1L << (Byte.SIZE * bytes)) - 1);
    }

    private static void putNumber(byte[] target, int at, int bytes, long number) {
        for (int i = 0; i < bytes; i++) {
            target[at + i] = (byte) (number >>> (Byte.SIZE * (bytes - 1 - i)));
        }
    }
}
