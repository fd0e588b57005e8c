package io.quorate.runtime.core;

import java.time.Duration;

/**
 * Chooses a leader's heartbeat interval. Heartbeats are most of an idle cluster's work, so a leader that has been idle
 * for twenty election timeouts doubles the interval.
 *
 * <p>Invariant: an election timeout covers at least two and a half intervals, so one lost heartbeat starts no election.
 * The interval is therefore never doubled if a timeout covers fewer than five normal intervals. Nor is it doubled if it
 * exceeds 250 ms: such infrequent heartbeats cost little, and health checks rely on each of them.
 */
public final class HeartbeatPace {

    private static final int IDLE_AFTER_TIMEOUTS = 20;
    private static final int HEARTBEATS_PER_TIMEOUT_MIN = 5;
    private static final Duration HEARTBEAT_MAX = Duration.ofMillis(250);

    private final int heartbeatTicks;
    private final int idleHeartbeatTicks;
    private final long idleAfterTicks;
    private long busyTick;

    /**
     * @param tick the time between two ticks
     * @param heartbeatTicks the interval while the leader has work
     * @param electionTicks the shortest election timeout
     */
    public HeartbeatPace(Duration tick, int heartbeatTicks, int electionTicks) {
        boolean hasMargin = electionTicks >= (long) HEARTBEATS_PER_TIMEOUT_MIN * heartbeatTicks;
        boolean isFrequent = tick.multipliedBy(heartbeatTicks).compareTo(HEARTBEAT_MAX) <= 0;
        this.heartbeatTicks = heartbeatTicks;
        this.idleHeartbeatTicks = hasMargin && isFrequent ? 2 * heartbeatTicks : heartbeatTicks;
        this.idleAfterTicks = (long) IDLE_AFTER_TIMEOUTS * electionTicks;
    }

    /** Restores the normal interval. Call it when the node becomes leader, and whenever it has work. */
    public void busy(long nowTick) {
        busyTick = nowTick;
    }

    /** The current interval between two heartbeats. */
    public int intervalTicks(long nowTick) {
        return nowTick - busyTick < idleAfterTicks ? heartbeatTicks : idleHeartbeatTicks;
    }

    /**
     * The longest gap between two messages that a follower must expect from an idle leader, including one interval of
     * network delay. If the leader's last message is older than a stale read's bound but within this gap, the follower
     * serves the read as a linearizable read instead of refusing it.
     */
    public static long idleSilenceTicks(int heartbeatTicks) {
        return 3L * heartbeatTicks;
    }
}
