package io.quorate.kv.health;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The condition of one member of a cluster.
 *
 * @param node the member's id
 * @param votes whether it is a voter
 * @param condition whether it takes part in the cluster
 * @param since when it went down, if it is {@link Condition#DOWN} and another node knows the time
 * @param diskFull whether its disk is too full for writes
 * @param lag the number of committed positions that it has not applied; for a node that is down, the number that it
 *     does not have, which grows with each write; empty if unknown
 * @param sinceContactMillis the time since another node last received a message from it; empty if unknown
 * @param role its role, with all election phases shown as {@code electing}; empty unless it answered and is up
 * @param clockAheadMillis how far its clock is ahead of most other clocks, negative if it is behind; 0 if the offset is
 *     within tolerance
 * @param programProblem its report about a missing program; empty if there is none
 * @param concerns the problems that it reports as needing an operator's attention; they may be about other nodes
 */
public record NodeVerdict(
        int node,
        boolean votes,
        Condition condition,
        Optional<Instant> since,
        boolean diskFull,
        OptionalLong lag,
        OptionalLong sinceContactMillis,
        String role,
        long clockAheadMillis,
        String programProblem,
        List<Concern> concerns) {

    public NodeVerdict {
        concerns = List.copyOf(concerns);
    }

    /** Whether the member is up, and reports nothing that threatens its service. */
    public boolean isHealthy() {
        return condition.isUp()
                && !diskFull
                && clockAheadMillis == 0
                && programProblem.isEmpty()
                && concerns.stream().noneMatch(Concern::degrades);
    }

    /** Returns a copy whose {@link #since}, the time at which the node went down, is {@code time}. */
    public NodeVerdict lostAt(Instant time) {
        return new NodeVerdict(
                node,
                votes,
                condition,
                Optional.of(time),
                diskFull,
                lag,
                sinceContactMillis,
                role,
                clockAheadMillis,
                programProblem,
                concerns);
    }

    /** Whether a node takes part in its cluster. */
    public enum Condition {
        UP("up"),
        /** The node did not answer the status request, but other nodes are in contact with it. */
        UNREACHED("not reached"),
        STARTING("starting"),
        /** The node is running, but the leader has lost contact with it. */
        CUT_OFF("cut off"),
        /** The node has stopped permanently because of an error; its process still answers. */
        STOPPED("stopped"),
        DOWN("down");

        private final String word;

        Condition(String word) {
            this.word = word;
        }

        /** A short label for display. */
        public String word() {
            return word;
        }

        /** Whether the node can take part in a quorum. */
        public boolean isUp() {
            return this == UP || this == UNREACHED;
        }
    }
}
