package io.quorate.runtime.node;

import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;

/**
 * Records which groups may have changed, so that the node's periodic tasks need not visit the sleeping groups.
 * Thread-safe.
 */
final class GroupChanges {
    private final List<Watch> watches = new CopyOnWriteArrayList<>();

    Watch watch() {
        Watch watch = new Watch();
        watches.add(watch);
        return watch;
    }

    /** Marks a group as changed. Call it after the group has opened, woken, stopped or closed. */
    void mark(int group) {
        watches.forEach(watch -> watch.mark(group));
    }

    /** The changed groups that one periodic task has yet to visit. */
    static final class Watch {
        private BitSet marked = new BitSet();

        private Watch() {}

        synchronized void mark(int group) {
            marked.set(group);
        }

        private synchronized BitSet take() {
            BitSet taken = marked;
            marked = new BitSet();
            return taken;
        }

        /**
         * Visits the groups that are marked as changed, in order. Those for which the visitor returns true stay marked.
         */
        void visit(IntPredicate visitor) {
            take().stream().filter(visitor).forEach(this::mark);
        }
    }
}
