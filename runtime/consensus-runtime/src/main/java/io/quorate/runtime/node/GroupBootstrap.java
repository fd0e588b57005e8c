package io.quorate.runtime.node;

import io.quorate.api.Concern;
import io.quorate.api.FoundingRule;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.peer.GatedTransport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Decides by the node's {@link FoundingRule} when a founder's empty replica may begin its group. The {@link Rollcall}
 * brings it the other voters' answers. Thread-safe.
 *
 * <p>Invariant: unless someone has asked for it, no group begins while a node that knows an earlier storage of this one
 * calls. Under {@link FoundingRule#ALL}, none begins while a voter stores another group with its number, or has not
 * said what it stores.
 */
final class GroupBootstrap {

    /** Every new group waits a moment for its voters, which is no concern. */
    private static final int QUIET_TICKS = 3 * PeerNode.SILENT_TICKS;

    /**
     * What the groups of a node have in common.
     *
     * @param isUnchallenged see {@link GatedTransport#isUnchallenged}
     */
    record Policy(FoundingRule rule, BooleanSupplier isUnchallenged) {}

    private final int group;
    private final int life;
    private final List<NodeId> otherVoters;
    private final Policy policy;
    private final PeerNodes peers;
    private final long openedTick;

    /** The voters that have added this group, and have no data of an earlier one. */
    private final Set<NodeId> added = ConcurrentHashMap.newKeySet();

    private volatile boolean hasBegunElsewhere;
    private volatile boolean isRequested;

    GroupBootstrap(StoredReplica replica, Policy policy, PeerNodes peers) {
        this.group = replica.group();
        this.life = replica.lineage().life();
        this.otherVoters = Membership.initial(replica.founding().members()).voters().stream()
                .filter(voter -> !voter.equals(peers.self()))
                .toList();
        this.policy = policy;
        this.peers = peers;
        this.openedTick = peers.ticks();
    }

    /** Lets a majority begin, whatever the rule. */
    void request() {
        isRequested = true;
    }

    /** Notes a voter's replica that has the same founders as this one. */
    void onAdded(NodeId voter, NodeMessage.Added.Entry theirs) {
        if (!theirs.hasMet()) {
            added.add(voter);
        } else if (theirs.lineage().life() >= life) {
            hasBegunElsewhere = true;
        }
    }

    /** The other voters that have not said that they have added the group. */
    List<NodeId> unheardVoters() {
        return otherVoters.stream().filter(voter -> !added.contains(voter)).toList();
    }

    /**
     * A node of 0.6.0 answers no rollcall. Once it has acknowledged this boot, it at least knows of no data that this
     * node has lost.
     */
    private List<NodeId> missingVoters() {
        return unheardVoters().stream()
                .filter(voter -> !peers.isUpWithoutRollcalls(voter))
                .toList();
    }

    /** Whether the rule is met. The engine still needs its quorum. */
    boolean isAllowed() {
        if (isRequested || hasBegunElsewhere) {
            return true;
        }
        return policy.isUnchallenged.getAsBoolean()
                && switch (policy.rule) {
                    case MAJORITY -> true;
                    case ALL -> missingVoters().isEmpty();
                    case MANUAL -> false;
                };
    }

    /** What a replica that has not begun is waiting for, if that lasts. */
    Optional<Concern> concern() {
        if (isAllowed() || peers.ticks() - openedTick < QUIET_TICKS) {
            return Optional.empty();
        }
        String description = "node %s has no data of group %s, and ".formatted(peers.self(), group);
        String request = "only if the group is new, call Replica.found";
        List<NodeId> missing = missingVoters();
        if (policy.rule == FoundingRule.MANUAL) {
            return founding(description + "bootstraps it only on request", request);
        }
        if (policy.rule == FoundingRule.ALL && !missing.isEmpty()) {
            return founding(
                    description + "waits for the nodes " + missing,
                    "start the missing nodes, and add the group there with the same members; only if the group is new, and must begin without them, call Replica.found");
        }
        return founding(
                description + "cannot rule out that it has lost some",
                "see ReplicaNode.history for the node that calls; " + request);
    }

    private static Optional<Concern> founding(String description, String remedy) {
        return Optional.of(new Concern("founding", description, remedy, ""));
    }
}
