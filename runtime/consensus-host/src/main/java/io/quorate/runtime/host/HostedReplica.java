package io.quorate.runtime.host;

import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The operations that a {@link GroupHost} can call on a running replica. Thread-safe. */
public interface HostedReplica {

    /**
     * Describes a sleeping replica: one that has stopped its ticks.
     *
     * @param leader the leader when it fell asleep, which may be this node. Empty if it has given up on its leader,
     *     even if the core, with a longer timeout, still names that one
     * @param unconfirmed on the leader, the members that have not confirmed that they sleep too, and so may be behind
     */
    record Asleep(long sinceNanos, Optional<NodeId> leader, List<NodeId> unconfirmed) {}

    /** The state of the sleeping replica; empty while it is awake. */
    Optional<Asleep> asleep();

    /** Wakes the replica, as a request does. */
    void wake();

    /** Wakes the replica, which starts an election at once unless it has a leader. */
    void wakeToElect();

    /**
     * Takes a snapshot, and releases as much of the log as possible. Does not wake the replica. Fails while a failed
     * snapshot waits for its retry.
     */
    CompletionStage<?> compact();

    /** Whether the state machine has stalled; see {@link io.quorate.api.EngineEvent.Kind#APPLY_STALLED}. */
    boolean isStalled();

    /**
     * Stops applying, before the replica is closed. Replicas that get this call together wait for their state machines
     * at the same time.
     */
    void beginClose();
}
