package io.quorate.bench.cluster;

import io.quorate.api.NodeId;
import io.quorate.bench.load.Outcome;

/**
 * Makes a chosen node the leader. An election, or the nodes' own balancing, may disturb a transfer, so one that misses
 * its goal is repeated.
 */
public final class LeaderPlacement {

    private static final int TRANSFERS_MAX = 10;

    /** The leadership of one group. */
    public interface Leadership {
        /** Waits for a leader. */
        NodeId leader() throws InterruptedException;
    }

    /** One attempt to move the lead to the chosen node. */
    public interface Transfer {
        Outcome from(NodeId leader) throws InterruptedException;
    }

    private LeaderPlacement() {}

    /**
     * Returns once {@code wanted} leads.
     *
     * @throws IllegalStateException if it still does not after the last transfer
     */
    public static void place(Leadership group, NodeId wanted, Transfer transfer) throws InterruptedException {
        String problem = "it loses the lead again";
        NodeId leader = group.leader();
        for (int transfers = 0; !leader.equals(wanted); transfers++) {
            if (transfers == TRANSFERS_MAX) {
                throw new IllegalStateException("node " + wanted + " does not take the lead: " + problem);
            }
            Outcome outcome = transfer.from(leader);
            problem = outcome.isDone() ? problem : outcome.message();
            leader = group.leader();
        }
    }
}
