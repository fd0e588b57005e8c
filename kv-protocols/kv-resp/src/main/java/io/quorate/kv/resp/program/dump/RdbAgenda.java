package io.quorate.kv.resp.program.dump;

import io.quorate.api.Bytes;
import io.quorate.kv.program.Invariant;
import io.quorate.kv.resp.program.data.Databases;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * What is left to write of an RDB file, as tasks of bounded size. So the file can be continued after any piece, also in
 * the middle of a value. A task keeps nothing of the {@link Databases} that it ran with.
 */
final class RdbAgenda {

    /** A piece ends with the task or element that reaches this size. */
    static final int PIECE_BYTES = 256 << 10;

    /** Also ends a piece whose tasks read much and write little. */
    private static final long PIECE_STEPS = 1 << 22;

    interface Task {
        void run(Databases all);
    }

    /** Writes consecutive elements of a sequence. */
    interface Elements {
        /** @param onWritten is called after each element, and returns whether the next may follow */
        void write(Databases all, long first, BooleanSupplier onWritten);
    }

    /** Writes one element of a sequence, and may add tasks for its parts. */
    interface Element {
        void write(Databases all, long index);
    }

    private final Deque<Task> tasks = new ArrayDeque<>();
    private final List<Task> added = new ArrayList<>();
    private RdbOutput out = new RdbOutput();

    /** The piece that is being written. */
    RdbOutput out() {
        return out;
    }

    /** Adds a task. Those that a task adds run right after it, in their order. */
    void then(Task task) {
        added.add(task);
    }

    /** Adds a sequence, of which each task writes as much as fits into its piece. */
    void thenAll(long count, Elements elements) {
        thenAll(0, count, elements);
    }

    private void thenAll(long first, long count, Elements elements) {
        if (first < count) {
            then(all -> {
                long[] next = {first};
                elements.write(all, first, () -> ++next[0] < count && out.size() < PIECE_BYTES);
                Invariant.check(next[0] > first, "a sequence has ended early", first, count);
                thenAll(next[0], count, elements);
            });
        }
    }

    /** Adds a sequence with one task for each element. */
    void thenEach(long count, Element element) {
        thenEach(0, count, element);
    }

    private void thenEach(long index, long count, Element element) {
        if (index < count) {
            then(all -> {
                element.write(all, index);
                thenEach(index + 1, count, element);
            });
        }
    }

    boolean isEmpty() {
        return tasks.isEmpty() && added.isEmpty();
    }

    /** Runs tasks until they have written a piece, and returns it. */
    List<Bytes> nextPiece(Databases all) {
        while (!isEmpty() && out.size() < PIECE_BYTES && all.context().work().steps() < PIECE_STEPS) {
            while (!added.isEmpty()) {
                tasks.addFirst(added.remove(added.size() - 1));
            }
            tasks.removeFirst().run(all);
        }
        List<Bytes> piece = out.pieces().toList();
        out = new RdbOutput();
        return piece;
    }
}
