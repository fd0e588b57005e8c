package io.quorate.bench.server;

import io.quorate.api.NodeId;
import io.quorate.bench.cluster.LeaderPlacement;
import io.quorate.bench.load.Outcome;
import io.quorate.kv.OutcomeUnknownException;
import io.quorate.kv.client.KvClientException;
import java.util.Collection;

/**
 * Makes a node lead a namespace, in exchange for another that it leads now. So each node leads as many as before, and
 * the nodes have no reason to move any leader afterwards.
 */
final class LeaderSwap {

    /** The leadership of one namespace. */
    interface Leadership extends LeaderPlacement.Leadership {
        void transferTo(NodeId node);
    }

    private LeaderSwap() {}

    static void place(Leadership own, NodeId wanted, Collection<? extends Leadership> all) throws InterruptedException {
        LeaderPlacement.place(own, wanted, present -> {
            try {
                moveOneLeader(all, wanted, present);
                own.transferTo(wanted);
                return Outcome.DONE;
            } catch (KvClientException | OutcomeUnknownException e) {
                return Outcome.ofFailure(e);
            }
        });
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
