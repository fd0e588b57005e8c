package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.QuorumReadReply;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The reads that wait for a prepare quorum instead of a leader. A prepare quorum shares a voter with every accept
 * quorum, so it has seen every completed write.
 */
final class QuorumReads {

    /** Receives a read that may be served once {@code position} is applied. */
    @FunctionalInterface
    interface Release {
        void at(long id, long position);
    }

    private static final class PendingRead {
        private final long deadline;
        private final Configuration configuration;
        private long mask;
        private long newest;

        boolean hasQuorum() {
            return configuration.quorums().canPrepare(mask);
        }

        PendingRead(long deadline, Configuration configuration) {
            this.deadline = deadline;
            this.configuration = configuration;
            // The read index is at least the slot in which the configuration was decided. The slots
            // up to that one were chosen by earlier voters, so the current voters may not report
            // them.
            this.newest = configuration.version();
        }
    }

    private final TreeMap<Long, PendingRead> quorumReads = new TreeMap<>();

    boolean isEmpty() {
        return quorumReads.isEmpty();
    }

    void askedQuorum(long id, long deadline, Configuration configuration) {
        boolean isNew = quorumReads.put(id, new PendingRead(deadline, configuration)) == null;
        check(isNew, "every request is answered: read %d is requested again at %d", id, deadline);
    }

    void add(NodeId from, QuorumReadReply reply) {
        PendingRead pending = quorumReads.get(reply.id());
        if (pending != null && !pending.hasQuorum()) {
            pending.mask |= pending.configuration.quorums().bit(from);
            pending.newest = Math.max(pending.newest, reply.newest());
        }
    }

    /**
     * Releases each quorum read once the newest slot that its voters reported is decided. That slot is the read index.
     *
     * @param current the configuration in effect after {@code decided}
     * @return the reads that went to the voters of an older configuration, and must be retried
     */
    List<Long> release(long decided, Configuration current, Release release) {
        List<Long> again = new ArrayList<>();
        Iterator<Map.Entry<Long, PendingRead>> reads = quorumReads.entrySet().iterator();
        while (reads.hasNext()) {
            Map.Entry<Long, PendingRead> read = reads.next();
            // Read key and value before the removal: TreeMap may reuse a removed entry object for
            // the next entry.
            long id = read.getKey();
            PendingRead pending = read.getValue();
            if (pending.hasQuorum() && pending.newest <= decided) {
                reads.remove();
                if (pending.configuration.version() == current.version()) {
                    release.at(id, pending.newest);
                } else {
                    again.add(id);
                }
            }
        }
        return again;
    }

    /**
     * Removes and returns the quorum reads that have timed out, waiting either for a quorum or for a slot to be
     * decided.
     */
    List<Long> expireQuorumReads(long now) {
        List<Long> expired = new ArrayList<>();
        Iterator<Map.Entry<Long, PendingRead>> reads = quorumReads.entrySet().iterator();
        while (reads.hasNext()) {
            Map.Entry<Long, PendingRead> read = reads.next();
            if (read.getValue().deadline <= now) {
                expired.add(read.getKey());
                reads.remove();
            }
        }
        return expired;
    }
}
