package io.quorate.server.program;

import io.quorate.api.NodeId;
import io.quorate.kv.ProgramId;
import io.quorate.kv.program.TimeToLive;
import io.quorate.server.peer.Features;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Decides which versions of programs may begin in a further namespace: those that {@code default} could call. Any node
 * may get a replica later, and any node may hold the way back open.
 *
 * @param nodes the members of {@code default}
 */
record ClusterPrograms(MemberPrograms ofDefault, Supplier<List<NodeId>> nodes) {

    /** The newest versions of the first release with namespaces, 0.4.0. */
    private static final Map<String, Integer> BASELINE = Map.ofEntries(
            Map.entry("resp", 4),
            Map.entry("etcd", 2),
            Map.entry(TimeToLive.ID.name(), 1),
            Map.entry(Features.USERS_PROGRAM, 1));

    /**
     * Whether a version is in every release that a cluster with namespaces can run. It waits neither for a node that is
     * down, nor for one with {@code kv.allow_downgrade}.
     */
    static boolean isBaseline(ProgramId version) {
        return version.version() <= BASELINE.getOrDefault(version.name(), 0);
    }

    boolean mayBegin(ProgramId version) {
        return isBaseline(version) || ofDefault.mayCall(version, nodes.get());
    }

    /** Whether every node has a feature, and none has {@code kv.allow_downgrade}. */
    boolean mayEndWayBack(ProgramId feature) {
        List<NodeId> all = nodes.get();
        return ofDefault.allHave(feature, all) && ofDefault.mayLimitCalls(all);
    }

    boolean haveAllReported() {
        return ofDefault.haveAllReported(nodes.get());
    }

    List<NodeId> without(ProgramId version) {
        return ofDefault.without(version, nodes.get());
    }
}
