package io.quorate.races;

import java.util.Arrays;
import java.util.BitSet;
import java.util.IdentityHashMap;

/**
 * The order that Java's memory model gives to the accesses of one run, kept in vector clocks. All volatile fields and
 * atomic operations of an object count as one variable, so it may miss a data race, but invents none. A site is
 * Lincheck's number for a place in the code.
 */
final class HappensBefore {

    static final int NO_SITE = -1;

    private static final int VOLATILES = -1;
    private static final int MONITOR = -2;
    private static final int[] START = {};

    /** The latest read or write of one thread at one site. Calls in one line share a site. */
    private static final class Access {
        int variable;
        int thread;
        int site;
        boolean isWrite;
        int time;
        Access next;
    }

    private static final class History {
        int[] unlocked = START;
        int[] published = START;
        int holds;
        Access accesses;
    }

    private final IdentityHashMap<Object, History> objects = new IdentityHashMap<>();
    private final BitSet contested = new BitSet();
    private int[][] clocks = {{1}};
    private final BitSet unjoined = new BitSet();

    /** The sites of accesses whose order another schedule could change. */
    BitSet contested() {
        return contested;
    }

    void started(int parent, int child) {
        clocks = Arrays.copyOf(clocks, Math.max(clocks.length, child + 1));
        clocks[child] = release(parent, new int[child + 1]);
        clocks[child][child] = 1;
        unjoined.set(child);
    }

    void joined(int thread, int ended) {
        acquire(thread, clocks[ended]);
        unjoined.set(ended, thread != 0 && unjoined.get(ended));
    }

    void locked(int thread, int site, Object monitor) {
        History history = historyOf(monitor);
        if (history.holds++ == 0) {
            record(thread, site, history, MONITOR, true);
        }
        acquire(thread, history.unlocked);
    }

    /** Records that a thread waits on a monitor, and returns what it calls when it has woken. */
    Runnable waits(int thread, Object monitor) {
        History history = historyOf(monitor);
        int holds = history.holds;
        unlocked(thread, monitor);
        history.holds = 0;
        return () -> {
            history.holds = holds;
            acquire(thread, history.unlocked);
        };
    }

    void unlocked(int thread, Object monitor) {
        History history = historyOf(monitor);
        history.holds = Math.max(0, history.holds - 1);
        history.unlocked = release(thread, history.unlocked);
    }

    /** Records an access of a volatile field, or an atomic operation. */
    void synchronizes(int thread, int site, Object object, boolean isRead, boolean isWrite) {
        History history = historyOf(object);
        record(thread, site, history, VOLATILES, isWrite);
        if (isRead) {
            acquire(thread, history.published);
        }
        if (isWrite) {
            history.published = release(thread, history.published);
        }
    }

    /** Records a plain access, and returns the site of one that it races with, if any. */
    int accesses(int thread, int site, Object object, int variable, boolean isWrite) {
        return record(thread, site, historyOf(object), variable, isWrite);
    }

    private int record(int thread, int site, History history, int variable, boolean isWrite) {
        if (unjoined.isEmpty()) {
            return NO_SITE;
        }
        int rival = NO_SITE;
        Access own = null;
        for (Access each = history.accesses; each != null; each = each.next) {
            if (each.variable != variable) {
                continue;
            }
            if (each.thread == thread) {
                own = each.site == site && each.isWrite == isWrite ? each : own;
            } else if ((isWrite || each.isWrite) && (variable < 0 || !precedes(each, thread))) {
                contested.set(site);
                contested.set(each.site);
                rival = each.site;
            }
        }
        if (own == null) {
            own = new Access();
            own.variable = variable;
            own.thread = thread;
            own.site = site;
            own.isWrite = isWrite;
            own.next = history.accesses;
            history.accesses = own;
        }
        own.time = clocks[thread][thread];
        return rival;
    }

    private boolean precedes(Access access, int thread) {
        int[] known = clocks[thread];
        return access.thread < known.length && access.time <= known[access.thread];
    }

    private History historyOf(Object object) {
        return objects.computeIfAbsent(object, absent -> new History());
    }

    private void acquire(int thread, int[] clock) {
        clocks[thread] = latest(clocks[thread], clock);
    }

    private int[] release(int thread, int[] clock) {
        int[] released = latest(clock, clocks[thread]);
        clocks[thread][thread]++;
        return released;
    }

    private static int[] latest(int[] one, int[] other) {
        int[] latest = new int[Math.max(one.length, other.length)];
        for (int i = 0; i < latest.length; i++) {
            latest[i] = Math.max(i < one.length ? one[i] : 0, i < other.length ? other[i] : 0);
        }
        return latest;
    }
}
