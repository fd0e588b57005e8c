package io.quorate.runtime.core;

import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;

/**
 * A node's priority, from 0 (never starts an election) to {@link #MAX}. A higher priority shortens the election
 * timeout, and a leader hands over to a caught-up voter whose priority is higher than its own.
 */
public final class Priority {

    /** The highest priority, which is also the default. */
    public static final int MAX = 100;

    /**
     * The minimum number of election timeouts between two attempts to move leadership to a node with a higher priority,
     * so that a failing transfer is not retried constantly.
     */
    public static final int RETRY_TIMEOUTS = 20;

    private Priority() {}

    /** Whether a node with this priority ever starts an election. */
    public static boolean mayLead(int priority) {
        return priority > 0;
    }

    /**
     * Scales a randomized election timeout by priority: unchanged for the highest priority, up to twice as long for
     * lower ones.
     *
     * @param drawnTicks the randomized timeout
     */
    public static long electionTicks(long drawnTicks, int priority) {
        return drawnTicks * (2L * MAX - priority) / MAX;
    }

    /**
     * Whether a node uses its turn in this round after the loss of a leader. Lower priorities sit out up to two rounds.
     */
    public static boolean takesTurn(int round, int priority) {
        return mayLead(priority) && round >= (MAX - priority + 49) / 50;
    }

    /** The error for a transfer of leadership to a node that declines to lead. */
    public static ConsensusError neverLeads(NodeId node) {
        return new ConsensusError.Invalid(
                "node "
                        + node
                        + " has priority 0, it never leads, its disk has stalled, or its state machine hangs; choose another node, or remove that cause");
    }
}
