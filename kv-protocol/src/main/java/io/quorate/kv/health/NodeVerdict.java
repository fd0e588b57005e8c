package io.quorate.kv.health;

import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The condition of one member of a cluster.
 *
 * @param node its number
 * @param votes whether it votes
 * @param condition whether it takes part in the cluster
 * @param since when it was lost, if it is {@link Condition#DOWN} and a node knows
 * @param diskFull whether it has no room for writes
 * @param lag the number of committed positions that it has not applied; for a node that is down,
 *     the number that it does not have, which grows with each write; empty if unknown
 * @param sinceContactMillis how long ago another node heard of it; empty if not known
 * @param role what it does, in the same words for all engines; empty unless it answers and is up
 * @param clockAheadMillis how far its clock is ahead of most, negative if behind; 0 unless it is
 *     wrong
 * @param programProblem what it reports about a missing program; empty if nothing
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
        String programProblem) {

    /** The same with another time of its loss. */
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
                programProblem);
    }

    /** Whether a node takes part in its cluster. */
    public enum Condition {
        UP("up"),
        /** Others hear it, though it does not answer here. */
        UNREACHED("not reached"),
        STARTING("starting"),
        /** It runs, and the leader does not hear it. */
        CUT_OFF("cut off"),
        /** It has stopped for good because of an error, and its process still answers. */
        STOPPED("stopped"),
        DOWN("down");

        private final String word;

        Condition(String word) {
            this.word = word;
        }

        /** The condition in a word or two for people. */
        public String word() {
            return word;
        }

        /** Whether the others can count on the node. */
        public boolean isUp() {
            return this == UP || this == UNREACHED;
        }
    }
}
