package io.quorate.api.session;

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
public final class ClockReadings {

    /** Two clocks disagree if they differ by more than this. */
    public static final long WRONG_MILLIS = 10_000;

    private final LongSupplier wallMillis;
    private final LongSupplier nanoTime;

    /** This node's wall clock at startup, as an offset from the monotonic clock. */
    private final long ownMillis;

    /**
     * The last reading of each peer's wall clock, as an offset from this node's monotonic clock.
     */
    private final Map<NodeId, Long> offsets = new ConcurrentHashMap<>();

    /** The values of {@link #offsets} in order. Every command needs their median. */
    private volatile List<Long> sorted = List.of();

    /**
     * @param wallMillis this node's clock, in milliseconds since 1970
     * @param nanoTime the monotonic clock, as {@link System#nanoTime}
     */
    public ClockReadings(LongSupplier wallMillis, LongSupplier nanoTime) {
        this.wallMillis = wallMillis;
        this.nanoTime = nanoTime;
        this.ownMillis = wallMillis.getAsLong() - monotonicMillis();
    }

    long monotonicMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong());
    }

    /** The present time of this node's clock. */
    public long ownMillis() {
        return wallMillis.getAsLong();
    }

    public synchronized void record(NodeId from, long millis) {
        offsets.put(from, millis - monotonicMillis());
        sorted = offsets.values().stream().sorted().toList();
    }

    public boolean knowsOthers() {
        return !sorted.isEmpty();
    }

    /**
     * The median of all known clocks; for an even number of clocks, the lower median. This node's
     * clock counts with its reading at startup, so a later jump has no effect. Its current reading
     * counts only if the sole other clock confirms it.
     */
    long agreedMillis() {
        return median(isConfirmed() ? currentOffset() : ownMillis) + monotonicMillis();
    }

    private boolean isConfirmed() {
        List<Long> others = sorted;
        return others.size() == 1 && Math.abs(others.get(0) - currentOffset()) <= WRONG_MILLIS;
    }

    /** This node's current wall clock, as an offset from the monotonic clock. */
    private long currentOffset() {
        return wallMillis.getAsLong() - monotonicMillis();
    }

    /**
     * How far this node's clock is ahead of the median; negative if it is behind. Empty as long as
     * fewer than three clocks are known: of two clocks, either may be wrong.
     */
    public OptionalLong aheadMillis() {
        if (sorted.size() < 2) {
            return OptionalLong.empty();
        }
        long own = currentOffset();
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
