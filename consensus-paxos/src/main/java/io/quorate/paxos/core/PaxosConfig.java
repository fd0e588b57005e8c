package io.quorate.paxos.core;

import io.quorate.runtime.core.Priority;

/**
 * The configuration of a core. Durations are in ticks.
 *
 * @param heartbeatTicks the longest time between two messages of a leader that is not idle
 * @param electionTicks the minimum election timeout; each timeout is drawn between this and twice this
 * @param quorum the quorum specification; see {@link Quorums#of}
 * @param window the most slots that a leader has in flight
 * @param windowBytes how many bytes of values may be accepted and not decided
 * @param batchBytes how many bytes of values one message or record has, unless one value has more
 * @param cacheBytes how many bytes of decided values stay in memory
 * @param applyAheadBytes how many bytes of values are handed to the state machine and not applied
 * @param snapshotSlots after how many applied slots a snapshot of a small state is taken
 * @param keptSlots how many slots that a snapshot contains stay in the log, for nodes that lag slightly
 * @param catchUpBytes how many bytes of slots stay in the log beyond {@code keptSlots}, so that a node that was sent a
 *     snapshot can catch up from there
 * @param priority 0 never leads; a higher priority, up to {@link Priority#MAX}, shortens the election timeout
 * @param leasePercent the length of a leader's lease, as a percentage of the time for which voters promise not to
 *     support another leader; 0 turns leases off
 */
public record PaxosConfig(
        int heartbeatTicks,
        int electionTicks,
        String quorum,
        int window,
        long windowBytes,
        int batchBytes,
        long cacheBytes,
        long applyAheadBytes,
        long snapshotSlots,
        long keptSlots,
        long catchUpBytes,
        int priority,
        int leasePercent) {

    /**
     * The most slots whose accepted values an acceptor reports in one phase 1 reply, and the most that a candidate
     * fetches in one request.
     */
    public static final int REPORTS_MAX = 4_096;

    public PaxosConfig {
        if (heartbeatTicks < 1
                || electionTicks < 3 * heartbeatTicks
                || window < 1
                || windowBytes < 1
                || batchBytes < 1
                || cacheBytes < 0
                || applyAheadBytes < 1
                || snapshotSlots < 1
                || keptSlots < 0
                || catchUpBytes < 0
                || priority < 0
                || priority > Priority.MAX
                || leasePercent < 0
                || leasePercent > 100) {
            throw new IllegalArgumentException("out of range");
        }
    }

    private PaxosConfig with(int otherBatchBytes, int otherPriority, int otherLeasePercent) {
        return new PaxosConfig(
                heartbeatTicks,
                electionTicks,
                quorum,
                window,
                windowBytes,
                otherBatchBytes,
                cacheBytes,
                applyAheadBytes,
                snapshotSlots,
                keptSlots,
                catchUpBytes,
                otherPriority,
                otherLeasePercent);
    }

    /** A copy with another {@code leasePercent}; 0 disables leases. */
    public PaxosConfig withLeases(int percent) {
        return with(batchBytes, priority, percent);
    }

    /** A copy with another priority. */
    public PaxosConfig withPriority(int other) {
        return with(batchBytes, other, leasePercent);
    }

    /** A copy whose batches fit into a log record of this size. */
    public PaxosConfig withRecordsUpTo(int recordBytesMax) {
        return with(Math.min(batchBytes, recordBytesMax), priority, leasePercent);
    }
}
