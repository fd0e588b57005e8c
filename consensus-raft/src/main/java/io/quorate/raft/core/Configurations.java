package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;
import static io.quorate.runtime.Invariant.violation;

import java.util.ArrayDeque;
import java.util.Iterator;

/**
 * The configurations of the log. A node always uses the newest one in its log, committed or not (§6); if its entry is
 * truncated, the previous one is in effect again.
 */
final class Configurations {

    private final ArrayDeque<Configuration> known = new ArrayDeque<>();

    /** The last of {@link #known}, which nearly every input needs. */
    private Configuration latest;

    Configurations(Configuration first) {
        known.add(first);
        latest = first;
    }

    Configuration latest() {
        return latest;
    }

    /**
     * The configuration in effect at {@code index}. The index must not be below the log's compaction point, since older
     * configurations are forgotten.
     */
    Configuration at(long index) {
        Iterator<Configuration> newestFirst = known.descendingIterator();
        while (newestFirst.hasNext()) {
            Configuration candidate = newestFirst.next();
            if (candidate.index() <= index) {
                return candidate;
            }
        }
        throw violation("the configuration at " + index + " is older than "
                + known.getFirst().index());
    }

    void add(Configuration configuration) {
        check(
                configuration.index() > latest().index(),
                "configuration %d after %d",
                configuration.index(),
                latest().index());
        known.addLast(configuration);
        latest = configuration;
    }

    /** Drops the configurations of the entries from {@code index} on, which are truncated. */
    void truncateFrom(long index) {
        while (known.size() > 1 && known.getLast().index() >= index) {
            known.removeLast();
        }
        latest = known.getLast();
    }

    /**
     * Drops all configurations up to {@code index}, and starts the list with {@code inEffect}, the configuration in
     * effect at that index.
     */
    void startAt(long index, Configuration inEffect) {
        check(inEffect.index() <= index, "a configuration of entry %d is in force at %d", inEffect.index(), index);
        while (!known.isEmpty() && known.getFirst().index() <= index) {
            known.removeFirst();
        }
        known.addFirst(inEffect);
        latest = known.getLast();
    }

    /** Forgets configurations older than the one in effect at {@code index}. */
    void forgetBefore(long index) {
        Configuration inEffect = known.removeFirst();
        while (!known.isEmpty() && known.getFirst().index() <= index) {
            inEffect = known.removeFirst();
        }
        known.addFirst(inEffect);
    }
}
