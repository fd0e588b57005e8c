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
        UNKNOWN
    }

    /** A voter and its disk. */
    record Voter(NodeId id, Disk disk) {}

    /**
     * Decides for the leader {@code self}. Writes continue as long as a majority may have free
     * space: a voter without a recent report counts as not full.
     *
     * @param matched the last position that the log of a voter is known to have
     */
    static DiskFullPolicy of(NodeId self, List<Voter> voters, ToLongFunction<NodeId> matched) {
        List<NodeId> full = new ArrayList<>();
        List<NodeId> free = new ArrayList<>();
        for (Voter voter : voters) {
            if (voter.disk() == Disk.FULL) {
                full.add(voter.id());
            } else if (voter.disk() == Disk.HAS_SPACE) {
                free.add(voter.id());
            }
        }
        boolean majority = voters.size() - full.size() > voters.size() / 2;
        if (majority && !full.contains(self)) {
            return ACCEPT_WRITES;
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
                        + " no disk space for writes; reads continue, and writes resume once there is space");
    }
}
