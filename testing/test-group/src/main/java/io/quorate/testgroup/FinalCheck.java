package io.quorate.testgroup;

import io.quorate.api.CanonicalState;
import io.quorate.api.ConsensusError;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.StateComparison;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Fails a test whose replicas have failed or differ, although its own assertions may have passed. */
final class FinalCheck {

    private FinalCheck() {}

    static void ofFailures(Nodes<?, ?, ?> nodes) {
        for (Node<?, ?, ?> node : nodes.all()) {
            List<ConsensusError> failures = node.unawaitedFailures();
            if (!failures.isEmpty()) {
                ConsensusError first = failures.getFirst();
                throw new AssertionError(
                        "node %s has failed: %s. If the test expects that, call awaitFailure%s"
                                .formatted(node.id(), first.message(), nodes.describe()),
                        first.asException());
            }
        }
    }

    /**
     * Compares the states of the reachable members of a settled group.
     *
     * @return false if that must be repeated, since the group was not idle
     */
    static boolean ofStates(Nodes<?, ?, ?> nodes, Boot<?, ?, ?> leader, Nodes<?, ?, ?>.Wait wait) {
        Membership membership = leader.status().membership();
        Set<NodeId> members = nodes.reachable().stream()
                .map(Boot::id)
                .filter(membership::contains)
                .collect(Collectors.toSet());
        Optional<StateComparison> comparison;
        try {
            comparison = wait.join(leader.group().digests().compareIdle(members));
        } catch (IllegalStateException e) {
            throw new AssertionError(
                    "the replicas' states cannot be compared. Look at the code that writes the state, such as save or writeCanonical; the log has its stack trace\n  "
                            + e.getMessage(),
                    e);
        }
        if (comparison.isEmpty()) {
            return false;
        }
        String differences = comparison.get().members().stream()
                .filter(member -> member.verdict().isDifferent())
                .map(member -> "\n  node " + member.node() + ": " + member.detail())
                .collect(Collectors.joining());
        if (!differences.isEmpty()) {
            String advice = leader.state() instanceof CanonicalState
                    ? ""
                    : ". If equal states can have different snapshots, implement CanonicalState";
            throw new AssertionError(
                    "the replicas' states differ. Look for a clock, randomness or a static field in the state machine, or for a field that save and load leave out"
                            + advice + differences);
        }
        return true;
    }
}
