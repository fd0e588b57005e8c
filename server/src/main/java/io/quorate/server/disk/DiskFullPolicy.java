package io.quorate.server.disk;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.QuorumRule;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * What a leader does about full disks: accept writes, refuse them, or transfer leadership.
 *
 * @param refusal the error with which it refuses writes; empty if it accepts them
 * @param successor a voter with free space to which it transfers leadership; empty for no transfer
 */
record DiskFullPolicy(Optional<ConsensusError> refusal, Optional<NodeId> successor) {

    private static final DiskFullPolicy ACCEPT_WRITES =
            new DiskFullPolicy(Optional.empty(), Optional.empty());

    /** The state of a voter's disk, according to its last report. */
    enum Disk {
        HAS_SPACE,
        FULL,
        /**
         * The voter is in contact, but has not reported whether its disk is full. It counts as
         * having space.
         */
        UNKNOWN,
        /** The voter is not in contact, so it cannot store new writes. */
        DOWN
    }

    /** A voter and its disk. */
    record Voter(NodeId id, Disk disk) {}

    /**
     * Chooses the policy for the leader {@code self}. Writes continue as long as the voters that
     * are up and not known to be full form a commit quorum.
     *
     * @param quorum the rule in the notation of {@link QuorumRule}; a majority if it is unknown
     * @param matched the last position that the log of a voter is known to have
     */
    static DiskFullPolicy of(
            NodeId self, List<Voter> voters, String quorum, ToLongFunction<NodeId> matched) {
        List<NodeId> full = ids(voters, disk -> disk == Disk.FULL);
        if (full.isEmpty()) {
            return ACCEPT_WRITES;
        }
        List<NodeId> all = ids(voters, disk -> true);
        QuorumRule rule = QuorumRule.orMajority(quorum, all);
        boolean canDecide =
                rule.canDecide(
                        Set.copyOf(
                                ids(
                                        voters,
                                        disk -> disk == Disk.HAS_SPACE || disk == Disk.UNKNOWN)));
        if (canDecide && !full.contains(self)) {
            return ACCEPT_WRITES;
        }
        // A node with a full disk can still vote. If too few voters are up for an election, keep
        // the leadership: without a leader, reads would fail as well as writes.
        boolean canElect = rule.canElect(Set.copyOf(ids(voters, disk -> disk != Disk.DOWN)));
        Optional<NodeId> successor =
                canDecide && canElect
                        ? ids(voters, disk -> disk == Disk.HAS_SPACE).stream()
                                .max(Comparator.comparingLong(matched))
                        : Optional.empty();
        return successor.isPresent()
                ? new DiskFullPolicy(Optional.empty(), successor)
                : new DiskFullPolicy(Optional.of(refusal(full)), Optional.empty());
    }

    private static List<NodeId> ids(List<Voter> voters, Predicate<Disk> which) {
        return voters.stream().filter(voter -> which.test(voter.disk())).map(Voter::id).toList();
    }

    private static ConsensusError refusal(List<NodeId> full) {
        String nodes = full.stream().map(NodeId::toString).collect(Collectors.joining(", "));
        return new ConsensusError.DiskFull(
                (full.size() == 1 ? "node " : "nodes ")
                        + nodes
                        + (full.size() == 1 ? " has" : " have")
                        + " no disk space for writes; reads continue, and writes resume once there is space");
    }
}
