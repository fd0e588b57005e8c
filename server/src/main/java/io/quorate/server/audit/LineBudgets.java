package io.quorate.server.audit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Limits what each user adds to the audit log in a period, so that nobody can push out the records of others by many
 * cheap flushes. Thread-safe.
 */
final class LineBudgets {

    static final int LETTERS_PER_PERIOD = 32 << 10;

    /** The records of one user that were over its budget. */
    record LeftOut(String user, long count, long firstPosition, long lastPosition) {}

    private final Map<String, Integer> spent = new HashMap<>();
    private final Map<String, LeftOut> leftOut = new TreeMap<>();

    /** Returns whether to write a line, and counts it otherwise. */
    synchronized boolean admits(String user, int letters, long position) {
        if (spent.getOrDefault(user, 0) < LETTERS_PER_PERIOD) {
            spent.merge(user, letters, Integer::sum);
            return true;
        }
        leftOut.merge(
                user,
                new LeftOut(user, 1, position, position),
                (old, next) -> new LeftOut(
                        user,
                        old.count() + 1,
                        Math.min(old.firstPosition(), position),
                        Math.max(old.lastPosition(), position)));
        return false;
    }

    synchronized List<LeftOut> endPeriod() {
        List<LeftOut> all = List.copyOf(leftOut.values());
        spent.clear();
        leftOut.clear();
        return all;
    }
}
