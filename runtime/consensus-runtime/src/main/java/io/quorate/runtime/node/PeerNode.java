package io.quorate.runtime.node;

import io.quorate.api.NodeId;
import io.quorate.runtime.core.LinkLength;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * What this node knows about a peer. Any thread may read it and report contact; the node's loop lane changes the rest.
 */
final class PeerNode {

    /**
     * The silence timeout: a peer counts as down after this many ticks without a message. Ticks stop while this node is
     * paused, so its own pause is not mistaken for the peer's silence.
     */
    static final int SILENT_TICKS = 10;

    /** How long a {@link NodeMessage.Restoring} holds. Loading a backup may pause its sender. */
    private static final int RESTORING_TICKS = 5 * SILENT_TICKS;

    /** A peer is in steady contact while it has been silent for fewer full ticks than this. */
    private static final int STEADY_TICKS = 2;

    /** How long a reading of the peer's clock is used. */
    private static final long CLOCK_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** The version of a peer that has sent no heartbeat yet. */
    private static final int UNKNOWN_VERSION = 0;

    private record Clock(long millis, long atNanos) {}

    private final NodeId id;
    private final PeerOutbox outbox;
    private final LinkLength length = new LinkLength();
    private volatile int version = UNKNOWN_VERSION;
    private volatile @Nullable Clock clock;
    private final AtomicInteger silentTicks = new AtomicInteger(SILENT_TICKS);
    private volatile boolean knowsThisBoot;
    private volatile boolean isAlive;
    private volatile long restartedNanos;
    private volatile long changedNanos;
    private long boot;
    private int leading = -1;
    private Set<Integer> lagging = Set.of();
    private volatile Set<Integer> restoring = Set.of();
    private int restoringTicks;

    /**
     * The groups to list in {@link NodeMessage.Heartbeat#released}, each with the number of ticks for which it stays
     * listed.
     */
    private final Map<Integer, Integer> released = new TreeMap<>();

    PeerNode(NodeId id, long nowNanos, PeerOutbox outbox) {
        this.id = id;
        this.outbox = outbox;
        this.restartedNanos = nowNanos;
        this.changedNanos = nowNanos;
    }

    LinkLength length() {
        return length;
    }

    NodeId id() {
        return id;
    }

    void onContact() {
        if (silentTicks.get() != 0) {
            silentTicks.set(0);
        }
    }

    PeerOutbox outbox() {
        return outbox;
    }

    boolean answersRollcalls() {
        return version >= 2;
    }

    /** Whether the peer is up, and a heartbeat has shown that it answers no {@link Rollcall}. */
    boolean isUpWithoutRollcalls() {
        return isAlive && version != UNKNOWN_VERSION && !answersRollcalls();
    }

    /** See {@link GroupHost#vouchesFor}. */
    boolean isSteady(long sinceNanos) {
        return version != UNKNOWN_VERSION && silentTicks(sinceNanos) < STEADY_TICKS;
    }

    void onClock(long millis, long nowNanos) {
        clock = new Clock(millis, nowNanos);
    }

    /** See {@link GroupHost#clockOf}. */
    OptionalLong clock(long sinceNanos, long nowNanos) {
        Clock last = clock;
        return last == null || nowNanos - last.atNanos > CLOCK_NANOS || !isSteady(sinceNanos)
                ? OptionalLong.empty()
                : OptionalLong.of(last.millis + TimeUnit.NANOSECONDS.toMillis(nowNanos - last.atNanos));
    }

    /** Returns whether the peer has restarted. */
    boolean onHeartbeat(NodeMessage.Heartbeat heartbeat, int itsVersion, long nowNanos) {
        version = itsVersion;
        leading = heartbeat.leading();
        lagging = Set.copyOf(heartbeat.lagging());
        if (heartbeat.boot() == boot) {
            return false;
        }
        boot = heartbeat.boot();
        restartedNanos = nowNanos;
        changedNanos = nowNanos;
        return true;
    }

    /**
     * Counts a tick of the peer's silence, and returns whether the peer has come up or gone down. It is up only if it
     * has acknowledged this node's boot ({@code hasAcknowledged}).
     */
    boolean onTick(boolean hasAcknowledged, long nowNanos) {
        knowsThisBoot = hasAcknowledged;
        if (restoringTicks > 0 && --restoringTicks == 0) {
            restoring = Set.of();
        }
        boolean wasAlive = isAlive;
        isAlive = silentTicks.updateAndGet(ticks -> Math.min(SILENT_TICKS + 1, ticks + 1)) <= SILENT_TICKS
                && hasAcknowledged;
        changedNanos = isAlive == wasAlive ? changedNanos : nowNanos;
        return isAlive != wasAlive;
    }

    /** Counts the peer as down until its next message, and returns whether it was up. */
    boolean onDown(long nowNanos) {
        silentTicks.set(SILENT_TICKS);
        return onTick(knowsThisBoot, nowNanos);
    }

    void onRestoring(List<Integer> groups) {
        restoring = Set.copyOf(groups);
        restoringTicks = RESTORING_TICKS;
    }

    boolean isRestoring(int group) {
        return restoring.contains(group);
    }

    boolean isAlive() {
        return isAlive;
    }

    boolean knowsThisBoot() {
        return knowsThisBoot;
    }

    /**
     * The number of full ticks since the peer's last message; {@link Integer#MAX_VALUE} if it counts as down, or has
     * restarted after {@code sinceNanos}.
     */
    int silentTicks(long sinceNanos) {
        return !isAlive || restartedNanos - sinceNanos > 0 ? Integer.MAX_VALUE : Math.max(0, silentTicks.get() - 1);
    }

    /** When the peer last came up, went down or restarted. */
    long changedNanos() {
        return changedNanos;
    }

    /** How many groups the peer leads, according to its last heartbeat; -1 if it takes no part in leader balancing. */
    int leading() {
        return leading;
    }

    /** Whether the peer's last heartbeat says that it lags too far in this group to lead it. */
    boolean lagsIn(int group) {
        return lagging.contains(group);
    }

    /**
     * Notifies the peer that this node no longer leads a group. The group is listed in all heartbeats until the peer
     * has been up for two silence timeouts. If all those heartbeats are lost, the peer counts this node as down, and so
     * stops treating it as the leader anyway.
     */
    void release(int group) {
        released.put(group, 2 * SILENT_TICKS);
    }

    /** Ends the notices of {@link #release}, since this node leads the group again. */
    void reclaim(int group) {
        released.remove(group);
    }

    /**
     * Returns the groups that this node has stopped leading, to be listed in the next heartbeat, and counts down how
     * long each stays listed.
     */
    List<Integer> takeReleased() {
        List<Integer> groups = List.copyOf(released.keySet());
        released.replaceAll((group, ticks) -> isAlive ? ticks - 1 : ticks);
        released.values().removeIf(ticks -> ticks == 0);
        return groups;
    }
}
