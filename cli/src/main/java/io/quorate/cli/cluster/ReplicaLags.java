package io.quorate.cli.cluster;

import io.quorate.runtime.group.ContactWatch;
import io.quorate.server.placement.RunningQuorum;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the running replicas that have not caught up, from repeated looks at a cluster. */
final class ReplicaLags {

    private final Map<String, ContactWatch> watches = new HashMap<>();
    private final Map<String, Set<Integer>> behind = new HashMap<>();
    private final Map<String, Set<Integer>> badDisks = new HashMap<>();

    /**
     * Takes a look at one namespace.
     *
     * @param lags by node, how many positions it lacks; a node without an entry counts as behind
     * @param unable the nodes whose disks are stalled or full, which count as behind too
     */
    void look(RunningQuorum quorum, long decided, Map<Integer, Long> lags, Set<Integer> unable) {
        badDisks.put(quorum.namespace(), unable);
        long goal = watches.computeIfAbsent(
                        quorum.namespace(), name -> new ContactWatch(System::nanoTime, ContactWatch.LAG_MAX))
                .goal(decided);
        behind.put(
                quorum.namespace(),
                quorum.running().stream()
                        .filter(node ->
                                unable.contains(node) || !lags.containsKey(node) || decided - lags.get(node) < goal)
                        .collect(Collectors.toSet()));
    }

    /** The nodes whose replicas were behind at the last look. */
    Set<Integer> behindIn(String namespace) {
        return behind.getOrDefault(namespace, Set.of());
    }

    /** Whether a restart lets a replica catch up. It mends no disk. */
    boolean canCatchUp(String namespace, int node) {
        return !badDisks.getOrDefault(namespace, Set.of()).contains(node);
    }

    boolean isAnyBehind() {
        return behind.values().stream().anyMatch(nodes -> !nodes.isEmpty());
    }
}
