package io.quorate.runtime.host.request;

import io.quorate.api.ConsensusError;
import io.quorate.api.ReadResult;
import io.quorate.support.Burst;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;

/**
 * The reads of this node that have no outcome yet. A read first waits for its read index from the core, and then for
 * the state machine to apply that position. Several reads may share one request to the core.
 */
final class ReadTable {

    /** The reads of one request, with the deadline of the newest. */
    private static final class Pending {
        private final List<PendingReads.Batch> batches = new ArrayList<>();
        private long deadlineNanos;

        void complete(ReadResult result) {
            Burst.run(() -> batches.forEach(batch -> batch.complete(result)));
        }
    }

    private record Released(long position, long id, BooleanSupplier lease) {}

    private final Duration timeout;
    private final LinkedHashMap<Long, Pending> pending = new LinkedHashMap<>();
    private final PriorityQueue<Released> released =
            new PriorityQueue<>(Comparator.comparingLong(Released::position).thenComparingLong(Released::id));

    ReadTable(Duration timeout) {
        this.timeout = timeout;
    }

    /** Adds reads to the request with this ID. */
    void add(long id, PendingReads.Batch batch) {
        Pending request = pending.computeIfAbsent(id, absent -> new Pending());
        request.batches.add(batch);
        request.deadlineNanos = batch.deadlineNanos();
    }

    boolean isEmpty() {
        return pending.isEmpty();
    }

    /** Sets the read index of a read, which completes once {@code position} is applied. */
    void release(long id, long position, long applied) {
        release(id, position, applied, () -> true);
    }

    /** Sets the read index of a lease read, which is valid only while {@code lease} returns true. */
    void release(long id, long position, long applied, BooleanSupplier lease) {
        Released read = new Released(position, id, lease);
        if (position <= applied) {
            ready(read);
        } else if (pending.containsKey(id)) {
            released.add(read);
        }
    }

    void applied(long position) {
        while (!released.isEmpty() && released.element().position() <= position) {
            ready(released.remove());
        }
    }

    private void ready(Released released) {
        Pending read = pending.remove(released.id());
        if (read == null) {
            return;
        }
        if (released.lease().getAsBoolean()) {
            read.complete(new ReadResult.Ready(released.position(), released.lease()));
        } else {
            read.complete(new ReadResult.Refused(new ConsensusError.NotLeader(Optional.empty())));
        }
    }

    void refuse(long id, ConsensusError why) {
        Pending read = pending.remove(id);
        if (read != null) {
            read.complete(new ReadResult.Refused(why));
        }
    }

    /** Fails the reads whose deadline has passed. */
    void expire(long nowNanos) {
        Iterator<Pending> reads = pending.values().iterator();
        while (reads.hasNext()) {
            Pending oldest = reads.next();
            if (oldest.deadlineNanos - nowNanos > 0) {
                break;
            }
            reads.remove();
            oldest.complete(new ReadResult.Refused(new ConsensusError.Timeout(timeout)));
        }
        if (pending.isEmpty()) {
            released.clear();
        }
    }

    void close(ConsensusError why) {
        List<Pending> open = new ArrayList<>(pending.values());
        pending.clear();
        released.clear();
        open.forEach(read -> read.complete(new ReadResult.Refused(why)));
    }
}
