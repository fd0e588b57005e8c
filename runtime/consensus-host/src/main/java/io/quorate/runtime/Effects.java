package io.quorate.runtime;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;

/**
 * Collects the effects that a core requests. The host executes the effects of a batch of steps together, after the last
 * step has returned and the core's invariants have been checked.
 *
 * @param <M> the core's messages
 */
public interface Effects<M> {

    /**
     * Appends a record to the log.
     *
     * @return the record's log sequence number (LSN); {@link Input.Durable} reports when the record is durable
     */
    long append(Bytes record);

    /** Sends a message at once, without waiting for the appends of the same batch. */
    void send(NodeId to, M message);

    /**
     * Sends a message once all records that this group has appended so far are durable, including those of earlier
     * batches. Use it for every message that another node may rely on, because this node must still honor such a
     * message after a crash.
     */
    void sendWhenDurable(NodeId to, M message);

    /**
     * Assigns a log position to a proposal. If that position is decided in the same epoch, the proposal has succeeded.
     *
     * @param id the ID from {@link Input.Proposed}
     */
    void assign(long id, long position, long epoch);

    /**
     * Reports a decided command. For each position above the {@code applied} argument of {@link ProtocolCore#start},
     * the core calls either this method or {@link #decideInternal} exactly once, in position order.
     */
    void decide(long position, long epoch, Bytes command);

    /**
     * Reports a decided position that holds an internal entry of the protocol, such as a no-op or a membership change.
     * The state machine has nothing to apply for it.
     */
    void decideInternal(long position, long epoch);

    /**
     * Fails all proposals that have a position but are not decided yet. Their callers receive an unknown outcome,
     * because these proposals may still be decided.
     */
    void abandonProposals(ConsensusError why);

    /** Fails the request {@code id}, and guarantees that it will never take effect. */
    void refuse(long id, ConsensusError why);

    /** Fails the membership change or leadership transfer {@code id}, although it may still take effect. */
    void giveUp(long id, ConsensusError why);

    /** Reports that the membership change or leadership transfer {@code id} has succeeded. */
    void complete(long id);

    /** Sets the read index of the read {@code id}: the read may be served once {@code position} is applied. */
    void releaseRead(long id, long position);

    /**
     * Like {@link #releaseRead}, but the read is valid only while the leader's lease lasts. The lease started when the
     * core received the given tick. It expires {@code nanos} later by this node's monotonic clock, or at
     * {@link #endLeases}. The reader checks the lease after reading.
     *
     * @param tick the number of the tick; the first tick after {@link ProtocolCore#start} is 1. A lease that started
     *     more than a thousand ticks ago counts as expired
     */
    void releaseLeasedRead(long id, long position, long tick, long nanos);

    /**
     * Revokes this leader's leases, even for reads that were already passed to {@link #releaseLeasedRead}. Takes effect
     * before any message of the same batch is sent.
     */
    void endLeases();

    /**
     * Reads old records from the log, asynchronously. {@link Input.Loaded} delivers them.
     *
     * @param fromLsn the first record, which must not have been released
     * @param toLsn the last record, inclusive
     * @param bytesMax the size limit of the result; at least one record is always read
     */
    void load(long fromLsn, long toLsn, long bytesMax);

    /**
     * Allows the log to delete the records below {@code lsn}. Before this call, the core appends again any state that
     * it still needs from those records. The host deletes nothing until these appends are durable.
     */
    void release(long lsn);

    /**
     * Requests a snapshot of the state machine, unless one is in progress. The host delays it while a peer is fetching
     * the current snapshot. {@link Input.SnapshotTaken} reports when it is durable.
     */
    void takeSnapshot();

    /**
     * Offers this node's current snapshot to a peer, together with {@code message}. {@link Input.SnapshotSent} reports
     * how the transfer ended. Does nothing while another transfer to that peer is in progress.
     */
    void sendSnapshot(NodeId to, M message);

    /** Starts to fetch an offered snapshot. Allowed only while handling {@link Input.SnapshotOffered}. */
    void acceptSnapshot();

    /** Reports a new membership, so that the host updates the peer addresses in the transport. */
    void membership(Membership membership);

    /**
     * Publishes an event to listeners. The host itself publishes the replica's start and stop, and each change of
     * leader, role or epoch that it sees in {@link ProtocolCore#status}. If the core publishes such a change, the
     * core's event replaces the host's.
     */
    void event(EngineEvent.Kind kind, long position, String detail);
}
