package io.quorate.runtime.core;

/**
 * Lengthens election timeouts while elections keep failing, so that a group whose disks or links are slower than its
 * timeouts still elects a leader. The first election has the configured timeouts, and each further one doubles them, up
 * to a factor of {@link #FACTOR_MAX}.
 */
public final class ElectionBackoff {

    /** The most that a timeout is multiplied by. */
    public static final int FACTOR_MAX = 16;

    /**
     * The factor by which election timeouts are multiplied; 0 if no election has begun since the last working leader.
     */
    private long multiplier;

    /** Starts with the configured timeouts. */
    public ElectionBackoff() {}

    /**
     * Counts an election towards the back-off. Call it whenever this node enters a new epoch, in its own election or
     * another node's.
     */
    public void onElection() {
        multiplier = Math.min(FACTOR_MAX, Math.max(1, 2 * multiplier));
    }

    /** Restores the configured timeouts. Call it when an election has produced a working leader. */
    public void reset() {
        multiplier = 0;
    }

    /** The timeout to use instead of the configured {@code ticks}. */
    public long lengthen(long ticks) {
        return ticks * Math.max(1, multiplier);
    }
}
