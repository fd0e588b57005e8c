package io.quorate.bench.server;

import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClientException;
import java.util.Collection;

/**
 * Makes a node lead a namespace, in exchange for another that it leads now. So each node leads as
 * many as before, and the nodes have no reason to move any leader afterwards. Between the two
 * transfers they may move one, so a swap that misses its goal is repeated.
 */
final class LeaderSwap {

    private static final int SWAPS_MAX = 3;

    /** The leadership of one namespace. */
    interface Leadership {
        /** Waits for a leader. */
        NodeId leader() throws InterruptedException;

        void transferTo(NodeId node);
    }

    private LeaderSwap() {}

    static void place(Leadership own, NodeId wanted, Collection<? extends Leadership> all)
            throws InterruptedException {
        String problem = "the lead has moved on";
        NodeId present = own.leader();
        for (int swaps = 0; !present.equals(wanted); swaps++) {
            if (swaps == SWAPS_MAX) {
                throw new IllegalStateException(
                        "node " + wanted + " does not take the lead: " + problem);
            }
            try {
                moveOneLeader(all, wanted, present);
                own.transferTo(wanted);
            } catch (KvClientException | OutcomeUnknownException e) {
                problem = CommandRunner.message(e);
            }
            present = own.leader();
        }
    }

    private static void moveOneLeader(Collection<? extends Leadership> all, NodeId from, NodeId to)
            throws InterruptedException {
        for (Leadership each : all) {
            if (each.leader().equals(from)) {
                each.transferTo(to);
                return;
            }
        }
    }
}
