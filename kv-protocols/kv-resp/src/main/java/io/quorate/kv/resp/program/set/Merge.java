package io.quorate.kv.resp.program.set;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.data.Budget;
import io.quorate.kv.resp.program.data.Tree;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.PriorityQueue;

/** Merges several sets, which all have the same order, and buffers only a small part of each. */
final class Merge {

    private static final int BUFFER_BYTES = 512;

    private static final int COMPARISON_STEPS = 8;

    /** Receives each member once, and returns whether to continue. */
    interface Visitor {
        /** Receives the tree key of a member, and the number of sets that contain it. */
        boolean member(Bytes key, boolean isInFirstSet, int sets);
    }

    /** A position in one set. */
    private final class Cursor {
        final Tree set;
        final int number;
        final Deque<Bytes> keys = new ArrayDeque<>();
        long nextIndex;
        long bufferedKeys;
        long bufferedBytes;

        Cursor(Tree set, int number) {
            this.set = set;
            this.number = number;
        }

        Bytes key() {
            return keys.getFirst();
        }

        /** Refills an empty buffer, and returns whether there is a key. */
        boolean fill() {
            if (keys.isEmpty()) {
                heldKeys -= bufferedKeys;
                heldBytes -= bufferedBytes;
                bufferedBytes = 0;
                set.forEach(nextIndex, set.size(), false, (key, value) -> buffer(key));
                nextIndex += keys.size();
                bufferedKeys = keys.size();
                heldKeys += bufferedKeys;
                heldBytes += bufferedBytes;
                budget.checkMemory(heldKeys, 2 * heldBytes);
            }
            return !keys.isEmpty();
        }

        private boolean buffer(Bytes key) {
            keys.add(key);
            bufferedBytes += key.size();
            return bufferedBytes < BUFFER_BYTES;
        }
    }

    /** The number of keys in all cursors' buffers, counted when each buffer was last filled. */
    private long heldKeys;

    private long heldBytes;

    private final Budget budget;

    private Merge(Budget budget) {
        this.budget = budget;
    }

    static void forEach(Budget budget, List<Tree> sets, Visitor visitor) {
        new Merge(budget).run(sets, visitor);
    }

    private void run(List<Tree> sets, Visitor visitor) {
        PriorityQueue<Cursor> cursors =
                new PriorityQueue<>(Comparator.comparing(Cursor::key).thenComparingInt(cursor -> cursor.number));
        for (int i = 0; i < sets.size(); i++) {
            Cursor cursor = new Cursor(sets.get(i), i);
            if (cursor.fill()) {
                cursors.add(cursor);
            }
        }
        long heapDepth = (long) Long.SIZE - Long.numberOfLeadingZeros(sets.size());
        while (!cursors.isEmpty()) {
            Bytes key = cursors.element().key();
            boolean isInFirstSet = cursors.element().number == 0;
            int count = 0;
            for (; !cursors.isEmpty() && cursors.element().key().equals(key); count++) {
                budget.spend(COMPARISON_STEPS * heapDepth);
                Cursor cursor = cursors.remove();
                cursor.keys.removeFirst();
                if (cursor.fill()) {
                    cursors.add(cursor);
                }
            }
            if (!visitor.member(key, isInFirstSet, count)) {
                return;
            }
        }
    }
}
