package io.quorate.kv.etcd.store;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Place;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.etcd.program.Summary;
import io.quorate.kv.etcd.program.WrittenEvents;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Hands the events of live watchers from the applying thread to the watch loop. It is only a short cut: the feed reads
 * from the store whatever is missing here. Thread-safe.
 */
final class AppliedEvents {
    /** Larger runs are left to the feed, so that they delay no later command. */
    private static final long RUN_BYTES_MAX = 256 << 10;

    private static final long HELD_BYTES_MAX = 2 << 20;

    /**
     * What the live watchers need.
     *
     * @param spans contain all watched keys
     */
    record Interest(List<KeySpan> spans, boolean wantsPrevious) {
        static final Interest NONE = new Interest(List.of(), false);

        boolean contains(Bytes key) {
            for (KeySpan span : spans) {
                if (span.contains(key)) {
                    return true;
                }
            }
            return false;
        }
    }

    private volatile Interest interest = Interest.NONE;

    /** All changes of {@link #interest} in the revisions {@link #first} to {@link #last}. */
    private final Deque<Result.Change> changes = new ArrayDeque<>();

    private long first = 1;
    private long last;
    private long bytes;

    Interest interest() {
        return interest;
    }

    boolean isWanted() {
        return !interest.spans().isEmpty();
    }

    /** Replaces the interest, and drops the changes that were chosen for the former one. */
    synchronized void setInterest(Interest present) {
        if (!present.equals(interest)) {
            interest = present;
            restartAt(last + 1);
        }
    }

    private void restartAt(long revision) {
        changes.clear();
        bytes = 0;
        first = revision;
    }

    /**
     * Adds the events of a run, and returns whether they are known to concern no live watcher. Call it before the run's
     * revision is published.
     */
    boolean add(WrittenEvents run, Summary summary) {
        Interest chosen = interest;
        OptionalLong begin = run.firstRevision(summary);
        Optional<List<Result.Change>> found = begin.isPresent()
                ? run.changes(chosen::contains, chosen.wantsPrevious(), RUN_BYTES_MAX)
                : Optional.empty();
        synchronized (this) {
            if (found.isEmpty() || !chosen.equals(interest)) {
                return false;
            }
            if (begin.getAsLong() != last + 1 || bytes > HELD_BYTES_MAX) {
                restartAt(begin.getAsLong());
            }
            last = summary.revision();
            for (Result.Change change : found.get()) {
                changes.add(change);
                bytes += change.bytes();
            }
            return found.get().isEmpty();
        }
    }

    /**
     * Takes the changes from the revision {@code from} up to at most {@code through}; empty unless those of
     * {@code from} are here.
     */
    synchronized Optional<Result.Events> take(long from, long through) {
        long end = Math.min(last, through);
        if (from < first || from > end) {
            return Optional.empty();
        }
        List<Result.Change> taken = new ArrayList<>();
        while (!changes.isEmpty() && changes.getFirst().entry().modRevision() <= end) {
            Result.Change change = changes.removeFirst();
            bytes -= change.bytes();
            if (change.entry().modRevision() >= from) {
                taken.add(change);
            }
        }
        first = end + 1;
        return Optional.of(new Result.Events(taken, Place.after(end)));
    }
}
