package io.quorate.kv.state;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Iterates in order over the distinct keys of a range that were written in any of the given {@link WindowSegment}s of
 * the history.
 */
final class WindowKeys {

    /** The remaining keys of one segment. */
    private static final class Run {
        private final WindowSegment segment;
        private final int[] sorted;
        private final int step;
        private int at;
        private int left;
        private Bytes key;

        /** Covers the sorted keys at the indexes [{@code low}, {@code high}), which must not be empty. */
        Run(WindowSegment segment, int[] sorted, int low, int high, boolean reverse) {
            this.segment = segment;
            this.sorted = sorted;
            this.step = reverse ? -1 : 1;
            this.at = reverse ? high - 1 : low;
            this.left = high - low;
            this.key = segment.key(sorted[at]);
        }

        boolean advance() {
            if (--left > 0) {
                at += step;
                key = segment.key(sorted[at]);
            }
            return left > 0;
        }
    }

    private final Comparator<Bytes> order;
    private final PriorityQueue<Run> runs;

    WindowKeys(List<WindowSegment> segments, long incarnation, KeyRange range, boolean reverse) {
        order = reverse ? Comparator.reverseOrder() : Comparator.naturalOrder();
        runs = new PriorityQueue<>((one, other) -> order.compare(one.key, other.key));
        for (WindowSegment segment : segments) {
            int[] sorted = segment.sortedKeys();
            int low = KeyOrder.search(segment, sorted, incarnation, range.begin());
            int high = range.end().isPresent()
                    ? KeyOrder.search(segment, sorted, incarnation, range.end().get())
                    : KeyOrder.search(segment, sorted, incarnation + 1, Bytes.EMPTY);
            if (low < high) {
                runs.add(new Run(segment, sorted, low, high, reverse));
            }
        }
    }

    /** Takes the next key; null if none is left. */
    @Nullable
    Bytes next() {
        Run first = runs.peek();
        if (first == null) {
            return null;
        }
        Bytes key = first.key;
        while (!runs.isEmpty() && runs.element().key.equals(key)) {
            Run run = runs.remove();
            if (run.advance()) {
                runs.add(run);
            }
        }
        return key;
    }

    /** Takes the next key; null if none is left, or if it comes after {@code limit}. */
    @Nullable
    Bytes nextThrough(Bytes limit) {
        return runs.isEmpty() || order.compare(runs.element().key, limit) > 0 ? null : next();
    }
}
