package io.quorate.server.digest;

import io.quorate.api.Bytes;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.digest.DigestPositions;
import io.quorate.runtime.digest.StateHash;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Digests of a replica's state at positions that are the same on every replica: multiples of an interval. The apply
 * thread takes a view of the state, and a worker hashes it.
 *
 * <p>Hashing may use about 2 % of the time. If it needs more, only every second, fourth, eighth ... multiple is used.
 * Slow and fast replicas still have positions in common, since a position that is used at a wider spacing is also used
 * at every narrower one.
 */
public final class IntervalDigests implements DigestPositions {

    private static final Logger LOG = LoggerFactory.getLogger(IntervalDigests.class);

    /** The number of digests that peers receive. */
    private static final int REPORTED = 8;

    /**
     * The number of digests kept for comparison. A peer's report is up to a second old, and a busy replica with a small
     * state takes hundreds of digests in that time.
     */
    private static final int KEPT = 1_024;

    private static final int IDLE_PARTS = 50;
    private static final long STEP_MAX = 1L << 20;

    private final long interval;
    private final Supplier<StateSnapshot> state;
    private final Executor worker;
    private final LongSupplier nanoTime;
    private final TreeMap<Long, Bytes> kept = new TreeMap<>();

    /**
     * The number of intervals between two digests, always a power of two. Digests are taken only at positions that are
     * multiples of {@code interval * step}.
     */
    private long step = 1;

    private long startNanos;
    private volatile long tookNanos;
    private volatile boolean busy;

    /**
     * Starts without digests.
     *
     * @param interval in positions, from 1 up
     * @param state takes a view of the present state; equal states must write equal bytes
     * @param worker hashes states, one after the other
     * @param nanoTime the clock, as {@link System#nanoTime}
     */
    public IntervalDigests(long interval, Supplier<StateSnapshot> state, Executor worker, LongSupplier nanoTime) {
        this.interval = interval;
        this.state = state;
        this.worker = worker;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
    }

    @Override
    public long lastUpTo(long position) {
        return position - position % interval;
    }

    @Override
    public long firstAfter(long position) {
        return lastUpTo(position) + interval;
    }

    /** Starts to compute a digest if one is due. */
    @Override
    public void reached(long position) {
        if (position % (interval * step) != 0) {
            return;
        }
        long now = nanoTime.getAsLong();
        long idle = now - startNanos;
        if (busy || idle < IDLE_PARTS * tookNanos) {
            step = Math.min(2 * step, STEP_MAX);
            // Replicas with a wider spacing use this position, and a comparison needs them all.
            if (busy || step == STEP_MAX || position % (interval * step) != 0) {
                return;
            }
        } else if (step > 1 && idle > 4 * IDLE_PARTS * tookNanos) {
            step /= 2;
        }
        startNanos = now;
        busy = true;
        StateSnapshot view = state.get();
        try {
            worker.execute(() -> hash(position, view));
        } catch (RejectedExecutionException e) {
            LOG.debug("no digest at position {}: the node is closing", position, e);
            view.close();
        }
    }

    private void hash(long position, StateSnapshot view) {
        try (view) {
            Bytes digest = new StateHash(true).of(view::writeTo).digest();
            tookNanos = nanoTime.getAsLong() - startNanos;
            keep(position, digest);
        } catch (IOException | RuntimeException e) {
            LOG.warn("no digest at position {}: the state could not be read", position, e);
        } finally {
            busy = false;
        }
    }

    private void keep(long position, Bytes digest) {
        synchronized (kept) {
            kept.put(position, digest);
            while (kept.size() > KEPT) {
                kept.pollFirstEntry();
            }
        }
        LOG.debug("the state at position {} has digest {}", position, digest);
    }

    /** The newest digests by position, for peers. Any thread may call it. */
    public SortedMap<Long, Bytes> recent() {
        SortedMap<Long, Bytes> newest = new TreeMap<>();
        synchronized (kept) {
            kept.descendingMap().entrySet().stream()
                    .limit(REPORTED)
                    .forEach(each -> newest.put(each.getKey(), each.getValue()));
        }
        return newest;
    }

    /**
     * This replica's recent digests by position, for comparison with those that peers report. Any thread may call it.
     */
    public SortedMap<Long, Bytes> kept() {
        synchronized (kept) {
            return new TreeMap<>(kept);
        }
    }
}
