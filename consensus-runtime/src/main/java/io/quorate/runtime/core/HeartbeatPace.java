package io.quorate.runtime.core;

import java.time.Duration;

/**
 * How often a leader sends heartbeats. They are most of what an idle cluster costs, so a leader
 * that has had no work for twenty election timeouts skips every other one.
 *
 * <p>Invariant: an election timeout covers at least two and a half intervals, so one lost heartbeat
 * starts no election. With fewer than five heartbeats in a timeout, none is skipped. Nor is one
 * skipped if they are more than 250 ms apart: they cost little then, and health checks count on
 * each.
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
        boolean hasRoom = electionTicks >= (long) HEARTBEATS_PER_TIMEOUT_MIN * heartbeatTicks;
        boolean isFrequent = tick.multipliedBy(heartbeatTicks).compareTo(HEARTBEAT_MAX) <= 0;
        this.heartbeatTicks = heartbeatTicks;
        this.idleHeartbeatTicks = hasRoom && isFrequent ? 2 * heartbeatTicks : heartbeatTicks;
        this.idleAfterTicks = (long) IDLE_AFTER_TIMEOUTS * electionTicks;
    }

    /** The leader has work now, or begins to lead. */
    public void busy(long nowTick) {
        busyTick = nowTick;
    }

    /** The current interval between two heartbeats. */
    public int intervalTicks(long nowTick) {
        return nowTick - busyTick < idleAfterTicks ? heartbeatTicks : idleHeartbeatTicks;
    }

    /**
     * The longest silence that an idle leader explains, with one interval of delay in the network.
     * During such a silence, a stale read whose bound has passed is confirmed by a quorum instead
     * of being refused.
     */
    public static long idleSilenceTicks(int heartbeatTicks) {
        return 3L * heartbeatTicks;
    }
}
