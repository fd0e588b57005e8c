package io.quorate.server.namespace;

import com.google.common.collect.Maps;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.ReplicaState;
import io.quorate.api.EngineStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.program.Programs;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.runtime.generation.Generation;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.runtime.node.NestedNode;
import io.quorate.server.peer.v1.NodeInfo;
import io.quorate.server.replica.KvReplica;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A running replica of a further namespace, as its node sees it. */
record OpenReplica(
        Namespace namespace, KvReplica replica, NestedNode.Hosted hosted, Quota quota, RecentCount requests) {
    OpenReplica(Namespace namespace, KvReplica replica, NestedNode.Hosted hosted, Quota quota) {
        this(
                namespace,
                replica,
                hosted,
                quota,
                new RecentCount(
                        () -> replica.meters()
                                .times((kind, outcome) -> outcome != RequestOutcome.REDIRECTED)
                                .count(),
                        replica.home().threads().scheduler()::nanoTime));
    }

    EngineStatus status() {
        return replica.engine().status();
    }

    ReplicaState.Builder state() {
        EngineStatus status = status();
        return ReplicaState.newBuilder()
                .setBytes(quota.bytes())
                .setRecentRequests(requests.get())
                .setApplied(status.applied())
                .setLeading(status.leading())
                .setVotes(status.failure().isEmpty()
                        && status.membership().voters().contains(status.node()))
                .setNeedsPerson(replica.needsPerson())
                .setAsleep(hosted.isAsleep())
                .setQuorum(replica.engine().quorum())
                .putAllPrograms(programs())
                .setEngine(replica.consensus()
                        .switchable()
                        .flatMap(SwitchableEngine::generation)
                        .map(Generation::engine)
                        .orElse(""));
    }

    private Map<String, Integer> programs() {
        return Maps.transformValues(
                Maps.filterKeys(replica.versions().programs().used(), name -> !Programs.isReserved(name)),
                use -> use.program().version());
    }

    /** Why this node's programs do not suffice for the replica; empty if they do. */
    Optional<String> unsupported() {
        return replica.group().missingPrograms().unsupported().map(text -> "the node " + text);
    }

    /** Those of these nodes that have reported, and lack a program in use, each with the advice. */
    Map<Integer, String> lacking(List<NodeId> nodes) {
        Map<Integer, String> lacking = new TreeMap<>();
        for (NodeId node : nodes) {
            replica.peers()
                    .features(node)
                    .flatMap(reported -> replica.group().memberPrograms().obstacleToJoin(node))
                    .ifPresent(why -> lacking.put(node.value(), why));
        }
        return lacking;
    }

    /** The fields of the node's report that belong to this group. */
    NodeInfo.Builder info() {
        NodeInfo.Builder info = NodeInfo.newBuilder();
        replica.peers().describeSelf(info);
        replica.addTo(info);
        return info;
    }

    /** Blocks. */
    void close() {
        replica.home().services().close();
    }
}
