package io.quorate.kv.resp.program.data;

import io.quorate.api.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The changes of an inner page's counts since that page was stored. Its parent keeps them, and is stored anyway, so a
 * change of one element need not store the page.
 *
 * <p>A correction has two bytes: the index of a cell, and the signed number to add to its count. An inner page is split
 * long before it has 256 cells.
 */
final class Corrections {

    private static final int BYTES = 2;
    private static final int COUNT_MAX = 8;

    private Corrections() {}

    /** Adds a change of one cell's count. Returns null if it does not fit. */
    static @Nullable Bytes with(Bytes corrections, int cell, int added) {
        int at = 0;
        while (at < corrections.size() && Byte.toUnsignedInt(corrections.get(at)) != cell) {
            at += BYTES;
        }
        int sum = added + (at < corrections.size() ? corrections.get(at + 1) : 0);
        if (at == BYTES * COUNT_MAX || sum != (byte) sum) {
            return null;
        }
        byte[] changed = new byte[Math.max(corrections.size(), at + BYTES)];
        corrections.copyTo(changed, 0);
        changed[at] = (byte) cell;
        changed[at + 1] = (byte) sum;
        return Bytes.wrap(changed);
    }

    /** Brings the counts of a stored page up to date. */
    static void apply(Bytes corrections, Page page) {
        for (int at = 0; at < corrections.size(); at += BYTES) {
            int cell = Byte.toUnsignedInt(corrections.get(at));
            page.setCount(cell, page.count(cell) + corrections.get(at + 1));
        }
    }
}
