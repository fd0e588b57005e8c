package io.quorate.runtime.position;

import io.quorate.api.ConsensusError;
import io.quorate.api.Position;
import io.quorate.api.ReadResult;
import io.quorate.runtime.platform.Lanes;
import io.quorate.support.Burst;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The reads that wait until this replica has applied a position, and knows that it is one of its own history. It asks
 * neither the engine nor a peer. Thread-safe.
 */
final class PositionWaits implements ReplicaPositions.Listener {
    /** How often the deadlines and the history are checked, while a read waits. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private record Wait(Position position, long number, long deadlineNanos, CompletableFuture<ReadResult> result) {}

    private final HistoryNames history;
    private final Lanes lanes;
    private final Duration timeout;
    private final int countMax;

    // The following fields are guarded by this.
    private final TreeSet<Wait> waits = new TreeSet<>(
            Comparator.<Wait>comparingLong(wait -> wait.position.index()).thenComparingLong(Wait::number));
    private long applied;
    private long lastNumber;
    private boolean isTicking;
    private @Nullable ConsensusError failure;
    private @Nullable ConsensusError suspension;

    PositionWaits(HistoryNames history, Lanes lanes, Duration timeout, int countMax) {
        this.history = history;
        this.lanes = lanes;
        this.timeout = timeout;
        this.countMax = countMax;
    }

    synchronized CompletableFuture<ReadResult> await(Position position) {
        ReadResult now = resultFor(position);
        if (now != null) {
            return CompletableFuture.completedFuture(now);
        }
        if (waits.size() >= countMax) {
            return CompletableFuture.completedFuture(new ReadResult.Refused(
                    new ConsensusError.Overloaded("the number of reads that wait for a position", countMax)));
        }
        long deadline = lanes.nanoTime() + timeout.toNanos();
        Wait wait = new Wait(position, ++lastNumber, deadline, new CompletableFuture<>());
        waits.add(wait);
        scheduleTick();
        return wait.result;
    }

    /** Null while the read must wait. */
    private @Nullable ReadResult resultFor(Position position) {
        ConsensusError refusal = failure == null ? suspension : failure;
        if (refusal != null) {
            return new ReadResult.Refused(refusal);
        }
        if (!history.isKnown()) {
            return null;
        }
        ConsensusError foreign = history.refusalOf(position);
        if (foreign != null) {
            return new ReadResult.Refused(foreign);
        }
        return position.index() <= applied ? ReadResult.Ready.at(applied) : null;
    }

    @Override
    public void onRestored(long index) {
        onApplied(index);
    }

    @Override
    public void onApplied(long index) {
        synchronized (this) {
            applied = Math.max(applied, index);
            if (waits.isEmpty() || waits.first().position.index() > index) {
                return;
            }
        }
        endUpTo(index);
    }

    private void scheduleTick() {
        if (!isTicking && !waits.isEmpty()) {
            isTicking = true;
            lanes.loopAfter(TICK_NANOS, this::tick);
        }
    }

    private void tick() {
        endUpTo(Long.MAX_VALUE);
        synchronized (this) {
            isTicking = false;
            scheduleTick();
        }
    }

    /** Ends the waits up to this index that have a result, are late, or were given up. */
    private void endUpTo(long index) {
        List<Runnable> completions = new ArrayList<>();
        long now = lanes.nanoTime();
        synchronized (this) {
            for (Iterator<Wait> each = waits.iterator(); each.hasNext(); ) {
                Wait wait = each.next();
                if (wait.position.index() > index) {
                    break;
                }
                ReadResult result = resultAt(now, wait);
                if (result != null) {
                    each.remove();
                    completions.add(() -> wait.result.complete(result));
                }
            }
        }
        Burst.run(() -> completions.forEach(Runnable::run));
    }

    private @Nullable ReadResult resultAt(long nowNanos, Wait wait) {
        ReadResult result = resultFor(wait.position);
        return result == null && (wait.result.isDone() || nowNanos - wait.deadlineNanos >= 0)
                ? new ReadResult.Refused(new ConsensusError.Timeout(timeout))
                : result;
    }

    void suspend(@Nullable ConsensusError why) {
        synchronized (this) {
            suspension = why;
        }
        endUpTo(Long.MAX_VALUE);
    }

    /** Refuses the waiting reads and all later ones. */
    void fail(ConsensusError error) {
        synchronized (this) {
            failure = failure == null ? error : failure;
        }
        endUpTo(Long.MAX_VALUE);
    }
}
