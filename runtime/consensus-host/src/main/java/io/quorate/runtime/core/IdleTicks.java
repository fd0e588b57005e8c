package io.quorate.runtime.core;

/**
 * Computes how many ticks a core without work stays awake before it may be put to sleep; see
 * {@link io.quorate.runtime.ProtocolCore#idleTicksBeforeSleep}.
 */
public final class IdleTicks {
    private IdleTicks() {}

    /**
     * Internal. Whether a leader's settings let it skip ticks. Heartbeats renew its lease, and let a peer with a higher
     * priority take over.
     *
     * @hidden
     */
    public static boolean mayLeaderSkip(boolean hasLeases, int priority) {
        return !hasLeases && priority == Priority.MAX;
    }

    /**
     * Internal. Whether a follower has waited so long for its leader that the leader may be skipping ticks. Under load,
     * a follower therefore gets them all.
     *
     * @hidden
     */
    public static boolean mayFollowerSkip(long silentTicks, int heartbeatTicks) {
        return silentTicks >= 2L * heartbeatTicks;
    }

    /**
     * The idle ticks before a core sleeps: two and a half heartbeats, in which the followers learn the last decision. A
     * node below the highest priority stays awake long enough for a peer with a higher priority to take over.
     */
    public static long beforeSleep(int heartbeatTicks, int electionTicks, int priority) {
        return priority == Priority.MAX
                ? (5L * heartbeatTicks + 1) / 2
                : (Priority.RETRY_TIMEOUTS + 2L) * electionTicks;
    }
}
