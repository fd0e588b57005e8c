package io.quorate.cli.cluster;

import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.server.placement.RunningQuorum;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the running replicas that have not caught up, from repeated looks at a cluster. */
final class ReplicaLags {

    private final Map<String, CatchUpWatch> watches = new HashMap<>();
    private final List<String> behind = new ArrayList<>();

    /** Begins another look. */
    void clear() {
        behind.clear();
    }

    /**
     * Returns the quorum without its replicas that have not caught up.
     *
     * @param lags by node, how many positions it lacks; absent if that is unknown
     */
    RunningQuorum caughtUp(RunningQuorum quorum, long decided, Map<Integer, Long> lags) {
        long goal =
                watches.computeIfAbsent(quorum.namespace(), name -> new CatchUpWatch())
                        .goal(decided, System.nanoTime());
        Set<Integer> counted = new HashSet<>();
        for (int node : quorum.running()) {
            Long lag = lags.get(node);
            if (lag != null && decided - lag >= goal) {
                counted.add(node);
            } else {
                behind.add(
                        "node %d has not caught up in namespace %s, and counts as not running"
                                .formatted(node, quorum.namespace()));
            }
        }
        return new RunningQuorum(quorum.namespace(), quorum.rule(), quorum.voters(), counted);
    }

    /** A sentence for each replica that was behind at the last look. */
    List<String> behind() {
        return List.copyOf(behind);
    }
}
