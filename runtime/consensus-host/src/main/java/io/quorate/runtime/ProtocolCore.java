package io.quorate.runtime;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;

/**
 * A consensus protocol as a deterministic object, without threads, clocks or I/O.
 *
 * <p>The host calls {@link #restore} if there is a snapshot, {@link #replay} for each remaining record, {@link #start},
 * and then {@link #step} for each input. Only one thread calls the core at a time.
 *
 * <p>Invariant: the same calls in the same order produce the same effects, in every JVM.
 *
 * <p>Invariant: a core counts its own copy of a record toward a quorum only after {@link Input.Durable} has reported
 * the record.
 *
 * @param <M> the core's messages
 */
public interface ProtocolCore<M> extends Input.Handler<M> {

    /** Initializes the core from this node's current snapshot. Everything up to the snapshot's position is decided. */
    void restore(SnapshotInfo snapshot);

    /** Replays a durable record that was appended before the restart. Called in LSN order. */
    void replay(long lsn, Bytes record);

    /**
     * Says that this replica has joined a running group at a position. Called before {@link #start}. The core must
     * start no election until its log reaches that far: an older membership may name an earlier replica of this node as
     * the only voter.
     *
     * <p>The default refuses to start such a replica.
     *
     * @param position 0 if the replica is a founder, or has caught up
     */
    default void joinedAt(long position) {
        if (position > 0) {
            throw new ConsensusError.Invalid("this replica cannot join a running group: "
                            + getClass().getName()
                            + " must implement ProtocolCore.joinedAt")
                    .asException();
        }
    }

    /**
     * Says that the state may have had data before position 1, which only its founding voters have. Called before
     * {@link #start}. The core must send any other node a snapshot, and never position 1.
     *
     * @throws UnsupportedOperationException by default. The host then runs the founding voters, but refuses to change
     *     the members unless that is forced, and to start any other replica without a state
     */
    default void mayHaveInitialData() {
        throw new UnsupportedOperationException(
                getClass().getName() + " must implement ProtocolCore.mayHaveInitialData");
    }

    /**
     * Starts the protocol after the replay.
     *
     * @param applied the highest position in the state machine, at least the snapshot's position. The core must not
     *     report this position or an earlier one as decided again
     */
    void start(long applied, Effects<M> effects);

    /** Handles one input. The core writes its requests to {@code effects}, and does nothing else. */
    default void step(Input<M> input, Effects<M> effects) {
        input.dispatch(this, effects);
    }

    /**
     * Called after the last step of a batch, before the host executes the effects. A core sends here the messages that
     * it has coalesced over the steps. A batch may consist of a single step.
     */
    default void batchEnded(Effects<M> effects) {}

    /**
     * How many upcoming ticks the host may postpone while there is no other input, so that an idle node can sleep. The
     * host delivers the postponed ticks one by one when the next input arrives, or when the first tick that may not be
     * postponed is due.
     *
     * <p>Keep the number small. A node that was paused receives all these ticks at once, and they must not make it
     * suspect its peers.
     */
    default long quietTicks() {
        return 0;
    }

    /**
     * Internal. Whether a request may be waiting for the next tick. A node with many groups, which otherwise postpones
     * ticks beyond {@link #quietTicks}, then delivers it on time.
     *
     * @hidden
     */
    default boolean isNextTickUrgent() {
        return false;
    }

    /**
     * The shortest election timeout, in ticks; 0 if the core must never be put to sleep. It is the configured one at
     * first, and may grow with {@link Input.RoundTrip}.
     */
    default int electionTicks() {
        return 0;
    }

    /**
     * The number of ticks without a request after which a node with many groups may put this core to sleep. A sleeping
     * core gets no ticks until its next input. Returns {@link Long#MAX_VALUE} while the core needs ticks for more than
     * heartbeats and election timeouts.
     */
    default long idleTicksBeforeSleep() {
        return Long.MAX_VALUE;
    }

    /**
     * Internal. Whether the next ticks would only keep a leader and its followers in contact. A node with many groups
     * then skips them, while its own heartbeats show that contact.
     *
     * @hidden
     */
    default boolean maySkipTicks() {
        return false;
    }

    /**
     * Internal. Says that this many ticks were skipped. A leader's next heartbeat is due a whole interval later.
     *
     * @hidden
     */
    default void onTicksSkipped(long count) {}

    /**
     * Internal. Says that a peer waits for a command that it has forwarded to this node, and that is proposed next or
     * soon. Only speed may depend on it.
     *
     * @hidden
     */
    default void onForwardedBy(NodeId peer) {}

    /**
     * Evicts from memory the commands that were already handed to the state machine. Called when the core goes to
     * sleep.
     */
    default void dropCache() {}

    /**
     * Releases the log records that the snapshot covers, including those that are usually kept for lagging peers.
     * Called when the node's log exceeds its budget.
     */
    default void dropTail(Effects<M> effects) {}

    /**
     * Checks the core's invariants. Called after every step, before any effect of the step is executed, so it must be
     * cheap.
     *
     * @throws InvariantViolation if a rule is broken; the replica then stops without sending anything
     */
    void checkInvariants();

    /**
     * The core's metadata for a snapshot at {@code position}: the epoch and the membership in effect at that position.
     *
     * @param position at least the position of the current snapshot, at most the highest decided position
     */
    Bytes snapshotHeader(long position);

    /** The current status of the core. */
    CoreStatus status();

    /** See {@link io.quorate.api.ConsensusEngine#quorum}. */
    default String quorum() {
        return "";
    }

    /** See {@link io.quorate.api.ConsensusEngine#explain}. */
    String explain();
}
