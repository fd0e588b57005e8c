package io.quorate.kv.etcd.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Decides when this node compacts the history, by age or by number of revisions. The history may exceed its limit by a
 * tenth, so that compactions are rare. A revision's age counts from when this node first saw it.
 */
final class Retention {

    private static final int STEPS = 10;

    /** The store's revision at one time. */
    private record Sample(long nanos, long revision) {}

    private final long ageNanos;
    private final long revisionsMax;
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** The newest sampled revision that is older than the age limit. */
    private long aged;

    Retention(StoreSettings settings) {
        this.ageNanos = settings.historyAge().toNanos();
        this.revisionsMax = settings.historyRevisions();
    }

    /** The revision to compact at now, or 0. Call it regularly. */
    long due(long nowNanos, long revision, long compacted) {
        if (ageNanos > 0 && (samples.isEmpty() || nowNanos - samples.getLast().nanos() >= ageNanos / STEPS)) {
            samples.add(new Sample(nowNanos, revision));
        }
        while (!samples.isEmpty() && nowNanos - samples.getFirst().nanos() >= ageNanos) {
            aged = samples.removeFirst().revision();
        }
        boolean hasTooMany = revisionsMax > 0 && revision - compacted > revisionsMax + revisionsMax / STEPS;
        long target = Math.max(aged, hasTooMany ? revision - revisionsMax : 0);
        // Revision 1 has no earlier history, so an unused store is never compacted.
        return target > Math.max(1, compacted) ? target : 0;
    }

    /** How soon {@link #due} must be called again if nothing is written; empty if never. */
    OptionalLong nextCheckNanos(long revision, long compacted) {
        return ageNanos > 0 && revision > Math.max(1, compacted)
                ? OptionalLong.of(ageNanos / STEPS)
                : OptionalLong.empty();
    }
}
