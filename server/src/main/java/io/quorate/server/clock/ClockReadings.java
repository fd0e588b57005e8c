package io.quorate.server.clock;

import io.quorate.api.NodeId;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The clocks of the nodes, as far as this node knows them. Each reading advances with this node's
 * monotonic clock, so setting one clock does not affect the readings of the others.
 *
 * <p>Thread-safe.
 */
final class ClockReadings {

    private final LongSupplier wallMillis;
    private final LongSupplier nanoTime;

    /** This node's clock at the start, minus the monotonic clock. */
    private final long ownMillis;

    /** The last readings of other nodes' clocks, minus the monotonic clock at their arrival. */
    private final Map<NodeId, Long> offsets = new ConcurrentHashMap<>();

    /** The values of {@link #offsets} in order. Every command needs their median. */
    private volatile List<Long> sorted = List.of();

    /**
     * @param wallMillis this node's clock, in milliseconds since 1970
     * @param nanoTime the monotonic clock, as {@link System#nanoTime}
     */
    ClockReadings(LongSupplier wallMillis, LongSupplier nanoTime) {
        this.wallMillis = wallMillis;
        this.nanoTime = nanoTime;
        this.ownMillis = wallMillis.getAsLong() - monotonicMillis();
    }

    long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
    }

    /** The present time of this node's clock. */
    long ownMillis() {
        return wallMillis.getAsLong();
    }

    synchronized void record(NodeId from, long millis) {
        offsets.put(from, millis - monotonicMillis());
        sorted = offsets.values().stream().sorted().toList();
    }

    boolean knowsOthers() {
        return !sorted.isEmpty();
    }

    /**
     * The time by most clocks: the median, and the lower one of two. This node's own clock counts
     * with its reading at the start, or with its present one if the only other clock agrees with
     * that.
     */
    long agreedMillis() {
        return median(isConfirmed() ? presentMillis() : ownMillis) + monotonicMillis();
    }

    private boolean isConfirmed() {
        List<Long> others = sorted;
        return others.size() == 1
                && Math.abs(others.get(0) - presentMillis()) <= Clocks.WRONG_MILLIS;
    }

    /** The present time of this node's clock, minus the monotonic clock. */
    private long presentMillis() {
        return wallMillis.getAsLong() - monotonicMillis();
    }

    /**
     * How far this node's clock is ahead of most; negative if it is behind. Empty as long as fewer
     * than three clocks are known: of two clocks, either may be wrong.
     */
    OptionalLong aheadMillis() {
        if (sorted.size() < 2) {
            return OptionalLong.empty();
        }
        long own = presentMillis();
        return OptionalLong.of(own - median(own));
    }

    private long median(long own) {
        List<Long> others = sorted;
        int middle = others.size() / 2;
        long below = middle == 0 ? own : others.get(middle - 1);
        long above = others.isEmpty() ? own : others.get(middle);
        return Math.min(Math.max(own, below), above);
    }
}
