package io.quorate.api;

import java.util.Optional;

/**
 * An event of a replica.
 *
 * @param kind the kind of event
 * @param node the node of the replica
 * @param group its group
 * @param epoch the epoch at that time
 * @param position the position that the event concerns; if there is none, the newest decided position
 * @param leader the leader, as far as this node knows
 * @param detail one sentence for operators
 */
public record EngineEvent(
        Kind kind, NodeId node, int group, long epoch, long position, Optional<NodeId> leader, String detail) {

    /** The kinds of events. */
    public enum Kind {
        /** The replica has recovered and is running. */
        STARTED,
        /** The known leader has changed: to another node, to this node, or to none. */
        LEADER_CHANGED,
        /** The replica's role has changed. Each engine has its own names for roles. */
        ROLE_CHANGED,
        /** The replica has seen a newer epoch. */
        EPOCH_CHANGED,
        /** The replica has voted for another node. */
        VOTED,
        /** Undecided entries in the local log were replaced by those of a newer leader. */
        CONFLICT,
        /** All positions up to the event's position are decided. Reported periodically, not for each decision. */
        DECIDED,
        /** A new membership is in effect. */
        MEMBERSHIP_CHANGED,
        /** A snapshot of the state machine has become durable on this node. */
        SNAPSHOT_TAKEN,
        /** The state machine was replaced by a snapshot of a peer. */
        SNAPSHOT_INSTALLED,
        /** An event of the engine's own protocol. */
        PROTOCOL,
        /** An error has stopped the replica; the process must be restarted. */
        FAILED,
        /** The replica was closed. */
        CLOSED,
        /** A snapshot could not be taken, received or installed for lack of disk space. The replica keeps running. */
        SNAPSHOT_LACKS_SPACE,
        /**
         * A snapshot could not be taken or received, for a reason other than lack of disk space, such as an exception
         * of the state machine. The replica keeps running, and tries again with growing pauses until
         * {@link #SNAPSHOT_TAKEN}.
         */
        SNAPSHOT_FAILED,
        /**
         * The state machine has made no progress for seconds, although work waits for it. The replica keeps
         * replicating, but leaves leadership to others until {@link #APPLY_RESUMED}.
         */
        APPLY_STALLED,
        /** The state machine makes progress again after {@link #APPLY_STALLED}. */
        APPLY_RESUMED,
        /** The configured election timeout has been too short for the round trip to a voter for seconds. */
        TIMEOUT_TOO_SHORT,
        /** Ends a {@link #TIMEOUT_TOO_SHORT}. */
        TIMEOUT_SUFFICIENT,
        /** Records of the log have waited for seconds, and no sync has ended: the disk hangs, or is full. */
        DISK_STALLED,
        /** A sync has ended after {@link #DISK_STALLED}. */
        DISK_RESUMED
    }
}
