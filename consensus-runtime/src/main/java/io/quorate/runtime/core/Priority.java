package io.quorate.runtime.core;

/**
 * A node's election priority, from 0 (never starts an election) to {@link #MAX} (starts one as
 * early as the protocol allows).
 */
public final class Priority {

    /** The highest priority, which is also the default. */
    public static final int MAX = 100;

    private Priority() {}

    /** Whether a node with this priority ever starts an election. */
    public static boolean mayLead(int priority) {
        return priority > 0;
    }

    /**
     * Scales a randomized election timeout by priority: unchanged for the highest priority, up to
     * twice as long for lower ones.
     *
     * @param drawnTicks the randomized timeout
     */
    public static long electionTicks(long drawnTicks, int priority) {
        return drawnTicks * (2L * MAX - priority) / MAX;
    }
}
