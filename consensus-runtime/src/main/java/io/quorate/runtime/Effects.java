package io.quorate.runtime;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.EngineEvent;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;

/**
 * Collects the effects that a core requests. The host carries them out together for a whole batch
 * of steps, after the steps have ended and the core's invariants hold.
 *
 * @param <M> the core's messages
 */
public interface Effects<M> {

    /**
     * Appends a record to the log.
     *
     * @return its LSN; {@link Input.Durable} reports when it is durable
     */
    long append(Bytes record);

    /** Sends a message at once, without waiting for the appends of the same batch. */
    void send(NodeId to, M message);

    /**
     * Sends a message as soon as everything this group has appended so far is durable, even if that
     * is nothing new. Use it for every message on which another node may rely, because this node
     * must still know its content after a crash.
     */
    void sendWhenDurable(NodeId to, M message);

    /**
     * Gives a proposal its place. If the position is decided in this epoch, so is the proposal.
     *
     * @param id the id of {@link Input.Proposed}
     */
    void assign(long id, long position, long epoch);

    /**
     * A command is decided. Called in the order of the positions, once for each position above
     * {@link ProtocolCore#start}'s {@code applied}, with no gaps that are not {@link
     * #decideInternal}.
     */
    void decide(long position, long epoch, Bytes command);

    /** A position is decided for something of the core's own, with nothing to apply. */
    void decideInternal(long position, long epoch);

    /**
     * This node stops working on the proposals that were assigned and not decided. Their outcome
     * stays open.
     */
    void abandonProposals(ConsensusError why);

    /** The request {@code id} will never have an effect. */
    void refuse(long id, ConsensusError why);

    /** The request {@code id} (a membership change, a transfer) may yet have an effect. */
    void giveUp(long id, ConsensusError why);

    /** The request {@code id} (a membership change, a transfer) is done. */
    void complete(long id);

    /** The read {@code id} may be answered as soon as {@code position} is applied. */
    void releaseRead(long id, long position);

    /**
     * As {@link #releaseRead}, but the answer counts only as long as a lease lasts: it began when
     * this core was given a tick, and ends {@code nanos} later by this node's monotonic clock, or
     * with {@link #endLeases}. The caller checks it after the read.
     *
     * @param tick the number of that tick; the first one after {@link ProtocolCore#start} is 1. A
     *     lease that began more than a thousand ticks ago is over
     */
    void releaseLeasedRead(long id, long position, long tick, long nanos);

    /**
     * Ends all leases, also those under which reads were released before. Takes place before any
     * message of the same batch leaves.
     */
    void endLeases();

    /**
     * Reads old records. {@link Input.Loaded} delivers them.
     *
     * @param fromLsn not below the released records
     * @param toLsn inclusive
     * @param bytesMax the most bytes to read, but at least one record
     */
    void load(long fromLsn, long toLsn, long bytesMax);

    /**
     * The core will never need records below {@code lsn} again. It has appended the small state
     * that lay there once more: these records become durable before the old ones go.
     */
    void release(long lsn);

    /**
     * Takes a snapshot of the state machine, unless one is being taken. It begins once no peer is
     * fetching the present one. {@link Input.SnapshotTaken} reports when it is durable.
     */
    void takeSnapshot();

    /**
     * Sends this node's current snapshot, announced by {@code message}. {@link Input.SnapshotSent}
     * reports the end. Has no effect while a snapshot is being sent to that node.
     */
    void sendSnapshot(NodeId to, M message);

    /** Fetches the snapshot that this very step's {@link Input.SnapshotOffered} offers. */
    void acceptSnapshot();

    /** Other members are in force: updates their addresses in the transport. */
    void membership(Membership membership);

    /**
     * An event for listeners. The host itself tells the start, the end, and every other leader,
     * role and epoch that {@link ProtocolCore#status} shows; a core that tells such a change in its
     * own words replaces the host's.
     */
    void event(EngineEvent.Kind kind, long position, String detail);
}
