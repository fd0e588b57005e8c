package io.quorate.simulation.namespaces;

import io.quorate.admin.v1.Namespace;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.generation.Generation;
import io.quorate.server.replica.KvReplica;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What has really happened to the group of one namespace, and the rules for its replicas. The {@link Clients} have the
 * rules for its commands.
 */
final class GroupRules {

    /** With fewer voters, a group cannot do without one. */
    private static final int TOLERANT_VOTERS = 3;

    private final String name;
    private final Consumer<String> violations;

    /** The nodes that store a replica which no operator has harmed. */
    private final Set<NodeId> intact = new TreeSet<>();

    /** The members whose replica an operator has destroyed. */
    private final Set<NodeId> lost = new TreeSet<>();

    /** The newest decided members; null until the group has run. */
    private @Nullable Membership members;

    private int generation;

    /** Whether a leader has shown the members, so that they are not those of a joint change. */
    private boolean isLed;

    private int votersMost;
    private int plannedLeast = Integer.MAX_VALUE;
    private boolean isReady;
    private boolean isDeleted;
    private boolean hasBeenJoined;
    private boolean mayLackQuorum;

    GroupRules(int group, Consumer<String> violations) {
        this.name = "group " + group;
        this.violations = violations;
    }

    private void onPlanned(Namespace entry) {
        plannedLeast = Math.min(plannedLeast, entry.getNodesCount());
        if (entry.getEnding()) {
            plannedLeast = 1;
        }
        mayLackQuorum |= !lost.isEmpty() && plannedLeast < TOLERANT_VOTERS;
        if (entry.getReady() && !isReady) {
            isReady = true;
            require(votersMost >= plannedLeast, "is ready before it has had its voters");
        }
    }

    /** Called for each newer catalog. */
    void onCatalog(Optional<Namespace> entry, boolean isListedAsDeleted) {
        require(
                isDeleted ? isListedAsDeleted : entry.isPresent() || isListedAsDeleted,
                "has lost a change in the catalog");
        entry.ifPresent(this::onPlanned);
        isDeleted = isListedAsDeleted;
    }

    /** Takes note of the members that a replica shows, if it knows them to be decided. */
    void observe(KvReplica replica) {
        Optional<Generation> shown =
                replica.consensus().switchable().orElseThrow().generation();
        EngineStatus status = replica.engine().status();
        if (shown.isPresent()
                && status.health() == EngineStatus.Health.RUNNING
                && status.membership().version() - shown.get().versions()
                        <= Math.max(status.decided(), replica.versions().appliedPosition())) {
            onDecided(shown.get().number(), status.membership(), status.leading());
        }
    }

    private void onDecided(int ofGeneration, Membership decided, boolean byLeader) {
        Membership before = members;
        boolean isNewer = before == null
                || (ofGeneration == generation ? decided.version() > before.version() : ofGeneration > generation);
        if (isNewer) {
            members = decided;
            generation = ofGeneration;
            isLed = false;
            votersMost = Math.max(votersMost, decided.voters().size());
            checkVoters(before == null ? List.of() : before.voters(), decided.voters());
            lost.removeIf(node -> !decided.contains(node));
        }
        isLed |= byLeader && decided.equals(members);
    }

    private void checkVoters(List<NodeId> before, List<NodeId> voters) {
        if (isDeleted) {
            return;
        }
        for (NodeId voter : voters) {
            require(intact.contains(voter) || lost.contains(voter), "has a voter without a replica: node " + voter);
        }
        long kept = voters.size()
                + before.stream()
                        .filter(node -> lost.contains(node) && !voters.contains(node))
                        .count();
        require(kept >= Math.min(before.size(), plannedLeast), "has too few voters: " + voters + " after " + before);
    }

    void onFounded(NodeId founder) {
        require(intact.isEmpty() && !hasBeenJoined && !isReady, "is founded twice, now by node " + founder);
        intact.add(founder);
        lost.clear();
        members = null;
        mayLackQuorum = false;
    }

    /** Called once a node that had no replica stores an empty one. */
    void onJoined(NodeId node) {
        require(isDeleted || !voters().contains(node), "has a voter with less than it has accepted: node " + node);
        hasBeenJoined = true;
        intact.add(node);
        lost.remove(node);
    }

    void onEnded(NodeId node) {
        require(isDeleted || voters().equals(List.of(node)), "ends while other voters could go on");
    }

    void onReplicaDeleted(NodeId node) {
        require(
                isDeleted || !voters().contains(node) || (lost.contains(node) && !hasBeenJoined),
                "loses the replica of a voter: node " + node + " deletes it");
        intact.remove(node);
    }

    /** Called when an operator destroys whatever a node has of the group. */
    void onLoss(NodeId node) {
        mayLackQuorum |= !survivesLossOf(node);
        if (intact.remove(node) && (members == null || members.contains(node))) {
            lost.add(node);
        }
    }

    /** Whether the group is sure to keep a quorum without a node's replica. */
    boolean survivesLossOf(NodeId node) {
        return isDeleted
                || !intact.contains(node)
                || (isReady && isLed && lost.isEmpty() && Math.min(plannedLeast, voters().size()) >= TOLERANT_VOTERS);
    }

    /** Whether an operator may have destroyed its quorum, so that it only has to stay safe. */
    boolean mayLackQuorum() {
        return mayLackQuorum;
    }

    boolean isIntactAt(NodeId node) {
        return intact.contains(node);
    }

    List<NodeId> voters() {
        return members == null ? List.of() : members.voters();
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            violations.accept(name + " " + otherwise);
        }
    }
}
