package io.quorate.server.disk;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The decision of a leader about writes while disks are full.
 *
 * @param refusal the reason why it refuses them; empty if it accepts them
 * @param successor the voter that should lead instead, since it can accept them; empty if none
 *     should
 */
record DiskFullPolicy(Optional<ConsensusError> refusal, Optional<NodeId> successor) {

    private static final DiskFullPolicy ALL =
            new DiskFullPolicy(Optional.empty(), Optional.empty());

    /** The disk of a voter, according to its last answer. */
    enum Disk {
        ROOM,
        FULL,
        UNKNOWN
    }

    /** A voter and its disk. */
    record Voter(NodeId id, Disk disk) {}

    /**
     * Decides for the leader {@code self}. Writes continue as long as a majority may have room: a
     * voter that does not answer counts as not full.
     *
     * @param matched the last position that the log of a voter is known to have
     */
    static DiskFullPolicy of(NodeId self, List<Voter> voters, ToLongFunction<NodeId> matched) {
        List<NodeId> full = new ArrayList<>();
        List<NodeId> free = new ArrayList<>();
        for (Voter voter : voters) {
            if (voter.disk() == Disk.FULL) {
                full.add(voter.id());
            } else if (voter.disk() == Disk.ROOM) {
                free.add(voter.id());
            }
        }
        boolean majority = voters.size() - full.size() > voters.size() / 2;
        if (majority && !full.contains(self)) {
            return ALL;
        }
        Optional<NodeId> successor =
                majority ? free.stream().max(Comparator.comparingLong(matched)) : Optional.empty();
        return successor.isPresent()
                ? new DiskFullPolicy(Optional.empty(), successor)
                : new DiskFullPolicy(Optional.of(refusal(full)), Optional.empty());
    }

    private static ConsensusError refusal(List<NodeId> full) {
        String nodes = full.stream().map(NodeId::toString).collect(Collectors.joining(", "));
        return new ConsensusError.DiskFull(
                (full.size() == 1 ? "node " : "nodes ")
                        + nodes
                        + (full.size() == 1 ? " has" : " have")
                        + " no room for writes; reads go on, and writes as soon as there is room");
    }
}
