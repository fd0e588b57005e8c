package io.quorate.runtime.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.runtime.Effects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Internal. The reads for which a follower has asked its leader for the read index. A read ends with the leader's
 * confirmed index, or earlier with a <em>provisional</em> one, which the follower confirms itself; see
 * {@link WaitingFollowers}.
 *
 * <p>A <em>witness</em> of a read is a node that was still in the leader's epoch after the read had begun. If the
 * witnesses are a quorum of the leader's configuration, no later leader had committed anything by then.
 *
 * @hidden
 */
public final class ForwardedReads {

    private static final class Read {
        final NodeId leader;
        final long epoch;
        final long deadlineTick;
        final Set<NodeId> witnesses = new TreeSet<>();

        Read(NodeId leader, long epoch, long deadlineTick) {
            this.leader = leader;
            this.epoch = epoch;
            this.deadlineTick = deadlineTick;
        }
    }

    private record Provisional(Read read, long index, long configuration) {}

    private final NodeId self;

    /** By ID, the oldest first. */
    private final Map<Long, Read> reads = new LinkedHashMap<>();

    /** Those of {@link #reads} that have a provisional index. */
    private final Map<Long, Provisional> provisional = new TreeMap<>();

    public ForwardedReads(NodeId self) {
        this.self = self;
    }

    public boolean isEmpty() {
        return reads.isEmpty();
    }

    /** @param epoch the highest epoch that this node has entered */
    public void add(long id, NodeId leader, long epoch, long deadlineTick) {
        Read read = new Read(leader, epoch, deadlineTick);
        read.witnesses.add(self);
        boolean isNew = reads.put(id, read) == null;
        check(isNew, "every request is answered: read %d is requested again at %d", id, deadlineTick);
    }

    /** Ends a read, and returns whether it was still waiting. */
    public boolean end(long id) {
        provisional.remove(id);
        return reads.remove(id) != null;
    }

    /**
     * Handles a reply without a confirmed index.
     *
     * @param epoch the highest epoch that the sender has entered
     * @param index the provisional read index; 0 if the sender gives none
     * @param configuration the position of the configuration under which the sender leads, if it gives an index
     * @return whether the leader has refused the read, which has then ended
     */
    public boolean onUnconfirmed(long id, NodeId from, long epoch, long index, long configuration) {
        Read read = reads.get(id);
        if (read == null) {
            return false;
        }
        if (index == 0 && from.equals(read.leader)) {
            return end(id);
        }
        if (epoch == read.epoch) {
            read.witnesses.add(from);
            if (index > 0) {
                provisional.put(id, new Provisional(read, index, configuration));
            }
        }
        return false;
    }

    /** Whether {@link #release} may have something to do. */
    public boolean hasProvisional() {
        return !provisional.isEmpty();
    }

    /**
     * Releases the reads whose provisional index is confirmed, and committed here. Until then, that index may belong to
     * an entry that is never committed.
     *
     * @param configuration the position of a committed configuration
     * @param isQuorum whether nodes are a quorum of that configuration
     */
    public void release(long committed, long configuration, Predicate<Set<NodeId>> isQuorum, Effects<?> effects) {
        for (long id : List.copyOf(provisional.keySet())) {
            Provisional answer = provisional.get(id);
            if (answer != null
                    && answer.index() <= committed
                    && answer.configuration() == configuration
                    && isQuorum.test(answer.read().witnesses)) {
                end(id);
                effects.releaseRead(id, answer.index());
            }
        }
    }

    /** Ends and returns the reads whose deadline has come. */
    public List<Long> expire(long nowTick) {
        List<Long> expired = new ArrayList<>();
        for (Map.Entry<Long, Read> read : reads.entrySet()) {
            if (read.getValue().deadlineTick > nowTick) {
                break;
            }
            expired.add(read.getKey());
        }
        expired.forEach(this::end);
        return expired;
    }

    /** Ends and returns all reads. */
    public List<Long> drain() {
        return expire(Long.MAX_VALUE);
    }
}
