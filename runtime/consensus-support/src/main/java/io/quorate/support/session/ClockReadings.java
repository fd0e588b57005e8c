package io.quorate.support.session;

import io.quorate.api.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * This node's estimates of the wall clocks of all nodes. Each reading is stored as an offset from this node's monotonic
 * clock and advances with it, so setting one node's wall clock does not affect the estimates for the other nodes.
 *
 * <p>Thread-safe.
 */
public final class ClockReadings {

    /** Two clocks disagree if they differ by more than this. */
    public static final long WRONG_MILLIS = 10_000;

    private final LongSupplier wallMillis;
    private final LongSupplier nanoTime;

    /**
     * This node's wall clock minus its monotonic clock. Measured at startup and updated only by {@link #adoptOwnClock},
     * so a jump of the wall clock does not change it.
     */
    private volatile long ownOffset;

    /** The last reading of each peer's wall clock, as an offset from this node's monotonic clock. */
    private final Map<NodeId, Long> offsets = new ConcurrentHashMap<>();

    /**
     * The values of {@link #offsets} in ascending order, kept because the timestamp of every command needs the median
     * of the clocks.
     */
    private volatile List<Long> sorted = List.of();

    /**
     * @param wallMillis this node's clock, in milliseconds since 1970
     * @param nanoTime the monotonic clock, as {@link System#nanoTime}
     */
    public ClockReadings(LongSupplier wallMillis, LongSupplier nanoTime) {
        this.wallMillis = wallMillis;
        this.nanoTime = nanoTime;
        this.ownOffset = wallMillis.getAsLong() - monotonicMillis();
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

    /** Forgets the clock readings of the nodes that are not in {@code peers}. */
    public synchronized void retain(Collection<NodeId> peers) {
        if (offsets.keySet().retainAll(peers)) {
            sorted = offsets.values().stream().sorted().toList();
        }
    }

    /**
     * Accepts any jump of this node's wall clock. The median used for timestamps normally ignores such a jump, since it
     * extrapolates this node's clock from a reading taken at startup; this method replaces that reading with the
     * current one.
     *
     * @param latestMillis the latest Unix time to accept; if the wall clock is beyond it, nothing changes
     */
    public void adoptOwnClock(long latestMillis) {
        long current = currentOffset();
        if (current + monotonicMillis() <= latestMillis) {
            ownOffset = current;
        }
    }

    /** The number of known clocks, including this node's. */
    public int count() {
        return sorted.size() + 1;
    }

    /**
     * How far a time is ahead of the median of the known clocks' current readings; negative if it is behind. With an
     * even number of clocks, a time between the two middle readings yields 0.
     */
    public long beyondMajorityMillis(long millis) {
        return millis - Math.max(lowerMedianMillis(), Math.min(millis, upperMedianMillis()));
    }

    /** This node's clock, unless most known clocks are on one side of it: then their median. */
    public long majorityMillis() {
        long own = ownMillis();
        return own - beyondMajorityMillis(own);
    }

    /**
     * The median of the known clocks' current readings; for an even number of clocks, the earlier of the two in the
     * middle.
     */
    public long lowerMedianMillis() {
        return median(currentOffset()) + monotonicMillis();
    }

    /**
     * Like {@link #lowerMedianMillis}, but the later of the two. If several clocks are known and only one is wrong, the
     * true time lies between these two medians.
     */
    public long upperMedianMillis() {
        List<Long> others = sorted;
        return ranked(others, currentOffset(), (others.size() + 1) / 2) + monotonicMillis();
    }

    public boolean knowsOthers() {
        return !sorted.isEmpty();
    }

    /**
     * The median of all known clocks; for an even number of clocks, the lower median. This node's clock is derived from
     * {@link #ownOffset}, so a later jump of its wall clock has no effect. Exception: if exactly one other clock is
     * known and agrees with this node's current wall clock, that current reading is used.
     */
    long agreedMillis() {
        return median(isConfirmed() ? currentOffset() : ownOffset) + monotonicMillis();
    }

    /** Whether exactly one other clock is known, and agrees with this node's. */
    public boolean isConfirmed() {
        List<Long> others = sorted;
        return others.size() == 1 && Math.abs(others.get(0) - currentOffset()) <= WRONG_MILLIS;
    }

    /** This node's current wall clock, as an offset from the monotonic clock. */
    private long currentOffset() {
        return wallMillis.getAsLong() - monotonicMillis();
    }

    /**
     * How far this node's clock is ahead of the median; negative if it is behind. Empty as long as fewer than three
     * clocks are known: of two clocks, either may be wrong.
     */
    public OptionalLong aheadMillis() {
        if (sorted.size() < 2) {
            return OptionalLong.empty();
        }
        long own = currentOffset();
        return OptionalLong.of(own - median(own));
    }

    /** The present time of the clock that is furthest ahead, of all that are known. */
    public long latestMillis() {
        List<Long> others = sorted;
        return Math.max(currentOffset(), others.isEmpty() ? Long.MIN_VALUE : others.get(others.size() - 1))
                + monotonicMillis();
    }

    private long median(long own) {
        List<Long> others = sorted;
        return ranked(others, own, others.size() / 2);
    }

    /** The reading of the clock with this rank, from 0, when all clocks are sorted by their readings. */
    private static long ranked(List<Long> others, long own, int index) {
        long below = index == 0 ? Long.MIN_VALUE : others.get(index - 1);
        long above = index == others.size() ? Long.MAX_VALUE : others.get(index);
        return Math.min(Math.max(own, below), above);
    }
}
