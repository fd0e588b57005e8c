package io.quorate.server.placement;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.NodeId;
import io.quorate.support.QuorumRule;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The voters of a namespace, and those of them that run. It is the rule for whether the namespace can serve, and
 * whether a node may stop, leave or lose its files.
 *
 * @param rule in the notation of {@link QuorumRule}
 */
public record RunningQuorum(String namespace, String rule, Set<Integer> voters, Set<Integer> running) {

    public RunningQuorum {
        voters = ImmutableSortedSet.copyOf(voters);
        running = ImmutableSortedSet.copyOf(Sets.intersection(voters, running));
    }

    /** That of a further namespace. A node that is up counts only if its replica votes. */
    public static RunningQuorum of(NamespaceStatus status) {
        return new RunningQuorum(
                status.getEntry().getName(),
                ruleOf(status),
                nodes(status, replica -> isVoter(replica, status.getEntry())),
                nodes(status, replica -> replica.getUp() && replica.getState().getVotes()));
    }

    /** Those of the further namespaces that {@link #shouldServe}. */
    public static List<RunningQuorum> allOf(NamespaceOverview overview) {
        return overview.getNamespacesList().stream()
                .filter(RunningQuorum::shouldServe)
                .map(RunningQuorum::of)
                .toList();
    }

    /** Whether a namespace is neither being created nor deleted. */
    public static boolean shouldServe(NamespaceStatus status) {
        return status.getEntry().getReady() && !status.getEntry().getEnding();
    }

    /** That of the furthest replica, since a change of engine may change it. */
    private static String ruleOf(NamespaceStatus status) {
        return status.getReplicasList().stream()
                .map(ReplicaStatus::getState)
                .filter(state -> !state.getQuorum().isEmpty())
                .max(Comparator.comparingLong(ReplicaState::getApplied))
                .map(ReplicaState::getQuorum)
                .orElse(QuorumRule.MAJORITY);
    }

    private static Set<Integer> nodes(NamespaceStatus status, Predicate<ReplicaStatus> which) {
        return status.getReplicasList().stream()
                .filter(which)
                .map(ReplicaStatus::getNode)
                .collect(Collectors.toSet());
    }

    /** During a move, a replica has its old role until it runs, and reports the new one. */
    private static boolean isVoter(ReplicaStatus replica, Namespace entry) {
        boolean votes = replica.getState().getVotes();
        return switch (replica.getCourse()) {
            case JOINING -> votes;
            case LEAVING ->
                entry.getLeavingList().contains(replica.getNode())
                        && (votes
                                || replica.getState().getEngine().isEmpty()
                                || !replica.getState().getProblem().isEmpty());
            case STAYING, UNRECOGNIZED -> true;
        };
    }

    /** Whether the running voters can elect a leader, and decide. */
    public boolean holds() {
        if (running.isEmpty()) {
            return false;
        }
        QuorumRule quorum =
                QuorumRule.orMajority(rule, voters.stream().map(NodeId::of).toList());
        Set<NodeId> up = running.stream().map(NodeId::of).collect(Collectors.toSet());
        return quorum.canElect(up) && quorum.canDecide(up);
    }

    /** Whether any of these nodes is a voter, and the others that run are no quorum. */
    public boolean needs(Set<Integer> nodes) {
        return !Collections.disjoint(voters, nodes) && !without(nodes).holds();
    }

    /** As it will be once these nodes run. */
    public RunningQuorum withRunning(Set<Integer> nodes) {
        return new RunningQuorum(namespace, rule, voters, Sets.union(running, nodes));
    }

    /** As it would be if these nodes did not run. */
    public RunningQuorum without(Set<Integer> nodes) {
        return new RunningQuorum(namespace, rule, voters, Sets.difference(running, nodes));
    }

    /** The figures, as a clause about the namespace. */
    public String text() {
        Set<Integer> missing = Sets.difference(voters, running);
        return "its voters are "
                + voters
                + (rule.equals(QuorumRule.MAJORITY) || rule.isEmpty() ? "" : " with the quorum " + rule)
                + (missing.isEmpty() ? "" : ", of which these do not run: " + missing);
    }
}
