package io.quorate.cli.cluster;

import com.google.common.base.Joiner;
import com.google.common.collect.Sets;
import io.quorate.server.placement.RunningQuorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * What stopping nodes would do to the namespaces of a cluster.
 *
 * @param refusals why the nodes must not stop now
 * @param warnings the outages that waiting would not avoid
 */
record StopVerdict(List<String> refusals, List<String> warnings) {

    /** For nodes that stop together. */
    static StopVerdict atOnce(List<RunningQuorum> quorums, Set<Integer> nodes, ReplicaLags lags) {
        List<String> refusals = new ArrayList<>();
        for (RunningQuorum quorum : quorums) {
            Set<Integer> stopping = Sets.intersection(quorum.running(), nodes);
            Set<Integer> behind = Sets.difference(lags.behindIn(quorum.namespace()), stopping);
            if (quorum.without(behind).needs(stopping)) {
                refusals.add(need(quorum, stopping, behind));
            }
        }
        return new StopVerdict(refusals, List.of());
    }

    /**
     * For nodes that restart one after the other. A namespace that is too small to spare a node, or has no quorum
     * anyway, must not hold up the upgrade of all others.
     *
     * @param down the nodes that their turn brings back. It mends no replica of a node that is up
     */
    static StopVerdict inTurn(List<RunningQuorum> quorums, List<Integer> order, Set<Integer> down, ReplicaLags lags) {
        List<String> refusals = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        for (RunningQuorum first : quorums) {
            RunningQuorum quorum = first;
            Set<Integer> behind = new TreeSet<>(lags.behindIn(first.namespace()));
            for (int node : order) {
                Set<Integer> one = Set.of(node);
                // The next turn waits until this node is ready, and so has caught up.
                if (lags.canCatchUp(first.namespace(), node)) {
                    behind.remove(node);
                }
                if (down.contains(node)) {
                    quorum = quorum.withRunning(one);
                } else if (quorum.without(behind).needs(one)) {
                    boolean isAvoidable = quorum.holds()
                            && !quorum.withRunning(quorum.voters()).needs(one);
                    (isAvoidable ? refusals : warnings).add(need(quorum, one, behind));
                }
            }
        }
        return new StopVerdict(refusals, warnings);
    }

    private static String need(RunningQuorum quorum, Set<Integer> nodes, Set<Integer> behind) {
        return "namespace %s has no quorum without node %s: %s%s"
                .formatted(
                        quorum.namespace(),
                        Joiner.on(" and ").join(nodes),
                        quorum.text(),
                        behind.isEmpty()
                                ? ""
                                : "; these have not caught up, or their disks are stalled or full: "
                                        + new TreeSet<>(behind));
    }
}
