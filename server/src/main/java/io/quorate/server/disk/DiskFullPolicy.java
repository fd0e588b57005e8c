package io.quorate.server.disk;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.server.kv.QuotaFullException;
import io.quorate.support.QuorumRule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * What a leader does about full disks: accept writes, accept only deletions, refuse all, or transfer leadership.
 *
 * @param refusal why it refuses writes; empty if it accepts them
 * @param successor a voter with free space to which it transfers leadership; empty for no transfer
 */
record DiskFullPolicy(Optional<Refusal> refusal, Optional<NodeId> successor) {

    private static final DiskFullPolicy ACCEPT_WRITES = new DiskFullPolicy(Optional.empty(), Optional.empty());

    /** The state of a voter's disk, according to its last report. */
    enum Disk {
        HAS_SPACE,

        /** The disk has space only for deletions. */
        FULL,

        EXHAUSTED,
        /** The voter is in contact, but has not reported whether its disk is full. It counts as having space. */
        UNKNOWN,
        /** The voter is not in contact, so it cannot store new writes. */
        DOWN
    }

    /**
     * Why writes are refused.
     *
     * @param subject the beginning of a sentence, such as "nodes 2, 3 have no disk space"
     */
    record Refusal(String subject, boolean isOfQuota, boolean allowsDeletions) {
        /** @param nodes such as "nodes 2, 3 have" */
        Refusal(String nodes, boolean allowsDeletions) {
            this(nodes + " no disk space", false, allowsDeletions);
        }

        ConsensusException error() {
            return errorOf(
                    subject
                            + (allowsDeletions
                                    ? " for writes that add data; reads, deletions and backups still work, and writes resume once you have deleted enough, or "
                                    : " for writes, not even for deletions; reads and backups still work, and writes resume once you have deleted other files, or "));
        }

        /** The error for a write that neither adds nor frees anything. */
        ConsensusException ofUselessWrite() {
            return errorOf(
                    subject
                            + " for more writes that free nothing; deleting keys that exist still works, and writes resume once you have deleted enough, or ");
        }

        private ConsensusException errorOf(String beginning) {
            return isOfQuota
                    ? new ConsensusException(
                            new ConsensusError.DiskFull(beginning + "raised the quota"), new QuotaFullException())
                    : new ConsensusError.DiskFull(beginning + "enlarged the disk").asException();
        }
    }

    /**
     * A voter and its disk.
     *
     * @param isWilling false if it has not accepted the leadership
     */
    record Voter(NodeId id, Disk disk, boolean isWilling) {}

    /**
     * Chooses the policy for the leader {@code self}. Writes continue as long as the voters that are up and not known
     * to be full form a commit quorum, and deletions as long as those do whose disks are not exhausted.
     *
     * @param quorum the rule in the notation of {@link QuorumRule}; a majority if it is unknown
     * @param matched the last position that the log of a voter is known to have
     */
    static DiskFullPolicy of(NodeId self, List<Voter> voters, String quorum, ToLongFunction<NodeId> matched) {
        List<NodeId> full = ids(voters, disk -> disk == Disk.FULL || disk == Disk.EXHAUSTED);
        if (full.isEmpty()) {
            return ACCEPT_WRITES;
        }
        QuorumRule rule = QuorumRule.orMajority(quorum, ids(voters, disk -> true));
        // A node with a full disk can still vote. If too few voters are up for an election, keep
        // the leadership: without a leader, reads would fail as well as writes.
        boolean canElect = rule.canElect(Set.copyOf(ids(voters, disk -> disk != Disk.DOWN)));
        List<Voter> willing = voters.stream().filter(Voter::isWilling).toList();
        for (Disk worst : List.of(Disk.HAS_SPACE, Disk.FULL)) {
            Predicate<Disk> mayLead = disk -> disk == Disk.HAS_SPACE || disk == worst;
            List<NodeId> able = ids(voters, mayLead.or(disk -> disk == Disk.UNKNOWN));
            Optional<NodeId> successor =
                    canElect ? ids(willing, mayLead).stream().max(Comparator.comparingLong(matched)) : Optional.empty();
            boolean keepsLead = able.contains(self) || !full.contains(self);
            if (rule.canDecide(Set.copyOf(able)) && (keepsLead || successor.isPresent())) {
                return new DiskFullPolicy(
                        worst == Disk.FULL ? Optional.of(refusal(full, keepsLead)) : Optional.empty(),
                        keepsLead ? Optional.empty() : successor);
            }
        }
        return new DiskFullPolicy(Optional.of(refusal(full, false)), Optional.empty());
    }

    private static List<NodeId> ids(List<Voter> voters, Predicate<Disk> which) {
        return voters.stream()
                .filter(voter -> which.test(voter.disk()))
                .map(Voter::id)
                .toList();
    }

    private static Refusal refusal(List<NodeId> full, boolean allowsDeletions) {
        String nodes = full.stream().map(NodeId::toString).collect(Collectors.joining(", "));
        return new Refusal(full.size() == 1 ? "node " + nodes + " has" : "nodes " + nodes + " have", allowsDeletions);
    }
}
