package io.quorate.raft.core;

import io.quorate.runtime.core.CatchUpLog;
import io.quorate.runtime.core.Priority;

/**
 * The configuration of a core. All durations are in ticks.
 *
 * @param timing intervals and timeouts
 * @param elections the rules for elections and leases
 * @param flow limits for data in flight
 * @param retention how many entries are kept
 */
public record RaftConfig(Timing timing, Elections elections, Flow flow, Retention retention) {

    /**
     * Intervals and timeouts.
     *
     * @param heartbeatTicks the interval between heartbeats of a leader that is not idle
     * @param electionTicksMin the shortest election timeout
     * @param electionTicksMax the longest election timeout
     * @param stallTicks how long a node keeps leading or acknowledging heartbeats while its disk makes no progress
     */
    public record Timing(int heartbeatTicks, int electionTicksMin, int electionTicksMax, int stallTicks) {
        public Timing {
            require(heartbeatTicks >= 1, "heartbeatTicks", heartbeatTicks);
            require(electionTicksMin >= 5L * heartbeatTicks, "electionTicksMin", electionTicksMin);
            require(electionTicksMax > electionTicksMin, "electionTicksMax", electionTicksMax);
            require(stallTicks > electionTicksMax, "stallTicks", stallTicks);
        }
    }

    /**
     * The rules for elections and leases.
     *
     * @param preVote whether a node checks with a pre-vote that it could win before it starts an election
     * @param checkQuorum whether a leader steps down when it loses contact with a majority, and followers in contact
     *     with a leader ignore candidates
     * @param priority see {@link Priority}
     * @param leasePercent the length of a leader's lease, as a percentage of the time for which voters promise not to
     *     elect another leader; 0 disables leases
     */
    public record Elections(boolean preVote, boolean checkQuorum, int priority, int leasePercent) {
        public Elections {
            require(priority >= 0 && priority <= Priority.MAX, "priority", priority);
            require(leasePercent >= 0 && leasePercent <= 100, "leasePercent", leasePercent);
        }
    }

    /**
     * Limits for data in flight.
     *
     * @param batchBytesMax how many bytes of entries one message carries; one entry always fits
     * @param inflightMessagesMax appends in flight to one peer
     * @param inflightBytesMax bytes of entries in flight to one peer
     * @param uncommittedBytesMax bytes of entries that a leader has appended and not committed; proposals beyond that
     *     are refused
     * @param applyAheadBytesMax bytes of entries handed to the state machine and not yet applied
     */
    public record Flow(
            int batchBytesMax,
            int inflightMessagesMax,
            long inflightBytesMax,
            long uncommittedBytesMax,
            long applyAheadBytesMax) {
        public Flow {
            require(batchBytesMax >= 1, "batchBytesMax", batchBytesMax);
            require(inflightMessagesMax >= 1, "inflightMessagesMax", inflightMessagesMax);
            require(inflightBytesMax >= 1, "inflightBytesMax", inflightBytesMax);
            require(uncommittedBytesMax >= 1, "uncommittedBytesMax", uncommittedBytesMax);
            require(applyAheadBytesMax >= 1, "applyAheadBytesMax", applyAheadBytesMax);
        }
    }

    /**
     * How many entries are kept.
     *
     * @param cachedBytesMax bytes of entries kept in memory
     * @param snapshotEntries how many entries are applied between two snapshots of a small state
     * @param keptEntries how many entries that a snapshot contains stay in the log, for peers that lag slightly
     * @param catchUpBytesMax how many bytes of entries stay in the log beyond {@code keptEntries}, so that a peer that
     *     was sent a snapshot can catch up from there
     */
    public record Retention(long cachedBytesMax, int snapshotEntries, int keptEntries, long catchUpBytesMax) {
        public Retention {
            require(cachedBytesMax >= 0, "cachedBytesMax", cachedBytesMax);
            require(snapshotEntries >= 1, "snapshotEntries", snapshotEntries);
            require(keptEntries >= 0, "keptEntries", keptEntries);
            require(catchUpBytesMax >= 0, "catchUpBytesMax", catchUpBytesMax);
        }

        /** Uses the default for {@link #catchUpBytesMax()}. */
        public Retention(long cachedBytesMax, int snapshotEntries, int keptEntries) {
            this(cachedBytesMax, snapshotEntries, keptEntries, CatchUpLog.BYTES_MAX);
        }
    }

    /** A copy with another {@code leasePercent}; 0 disables leases. */
    public RaftConfig withLeases(int percent) {
        Elections leased = new Elections(elections.preVote(), elections.checkQuorum(), elections.priority(), percent);
        return new RaftConfig(timing, leased, flow, retention);
    }

    /** A copy with another priority. */
    public RaftConfig withPriority(int priority) {
        Elections other =
                new Elections(elections.preVote(), elections.checkQuorum(), priority, elections.leasePercent());
        return new RaftConfig(timing, other, flow, retention);
    }

    private static void require(boolean holds, String what, long value) {
        if (!holds) {
            throw new IllegalArgumentException(what + " " + value + " is out of range");
        }
    }
}
