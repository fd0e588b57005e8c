package io.quorate.kv.resp.program.hyperloglog;

import io.quorate.api.Bytes;
import java.util.Arrays;

/**
 * The registers of a HyperLogLog, one byte each. The low bits of an element's hash select a register. The element's
 * rank is the position of the first 1 in the remaining bits, and the register keeps the highest rank that it has seen.
 *
 * <p>The estimator is that of Otmar Ertl, "New cardinality estimation algorithms for HyperLogLog sketches" (2017).
 */
final class Registers {

    private static final int INDEX_BITS = 14;
    static final int COUNT = 1 << INDEX_BITS;
    static final int VALUE_BITS = 6;
    private static final int RANK_BITS = Long.SIZE - INDEX_BITS;

    /** 1 / (2 ln 2). */
    private static final double ALPHA = 0.7213475204444817;

    private final byte[] values = new byte[COUNT];

    int get(int index) {
        return values[index];
    }

    /** The index after the run of equal registers that begins at an index. */
    int endOfRun(int index) {
        int length = Arrays.mismatch(values, index, COUNT - 1, values, index + 1, COUNT);
        return length < 0 ? COUNT : index + length + 1;
    }

    /** Raises a register to at least a value, and returns whether it has changed. */
    boolean raise(int index, int value) {
        boolean rises = value > values[index];
        if (rises) {
            values[index] = (byte) value;
        }
        return rises;
    }

    /** Adds an element, and returns whether a register has changed. */
    boolean add(Bytes element) {
        long hash = Murmur.hash(element);
        return raise(indexOf(hash), rankOf(hash));
    }

    static int indexOf(long hash) {
        return (int) hash & (COUNT - 1);
    }

    static int rankOf(long hash) {
        return 1 + Math.min(RANK_BITS, Long.numberOfTrailingZeros(hash >>> INDEX_BITS));
    }

    /** The estimated number of different elements. */
    long estimate() {
        int[] histogram = new int[1 << VALUE_BITS];
        for (byte value : values) {
            histogram[value]++;
        }
        double size = COUNT;
        double sum = size * tau((size - histogram[RANK_BITS + 1]) / size);
        for (int rank = RANK_BITS; rank >= 1; rank--) {
            sum = (sum + histogram[rank]) * 0.5;
        }
        sum += size * sigma(histogram[0] / size);
        return Math.round(ALPHA * size * size / sum);
    }

    /** The correction for the share of registers that are still 0. */
    private static double sigma(double share) {
        if (share == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double power = share;
        double sum = share;
        double previous = -1;
        for (double weight = 1; sum != previous; weight *= 2) {
            previous = sum;
            power *= power;
            sum += power * weight;
        }
        return sum;
    }

    /** The correction for the share of registers that are below their maximum. */
    private static double tau(double share) {
        if (share == 0 || share == 1) {
            return 0;
        }
        double root = share;
        double sum = 1 - share;
        double previous = -1;
        for (double weight = 0.5; sum != previous; weight /= 2) {
            previous = sum;
            root = StrictMath.sqrt(root);
            sum -= (1 - root) * (1 - root) * weight;
        }
        return sum / 3;
    }
}
