package io.quorate.spring;

import io.quorate.api.Concern;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.NodeStatus;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateComparison;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The answers of the Actuator's endpoints, as maps for JSON. */
final class ReplicaJson {

    private ReplicaJson() {}

    /**
     * The engine's status, with the concerns if there are any; {@code leader} is absent if none is
     * known.
     */
    static Map<String, Object> details(Replica replica) {
        EngineStatus status = replica.engine().status();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("node", status.node().value());
        details.put("engine", status.engine());
        details.put("leading", status.leading());
        status.leader().ifPresent(leader -> details.put("leader", leader.value()));
        details.put("epoch", status.epoch());
        details.put("decided", status.decided());
        details.put("applied", status.applied());
        details.put("explanation", replica.engine().explain());
        putConcerns(replica.concerns(), details);
        return details;
    }

    private static void putConcerns(List<Concern> concerns, Map<String, Object> details) {
        if (!concerns.isEmpty()) {
            details.put("concerns", concerns.stream().map(Concern::message).toList());
        }
    }

    static Map<String, Object> of(Replica replica) {
        Map<String, Object> details = details(replica);
        details.putAll(of(replica.engine().status().membership()));
        return details;
    }

    static Map<String, Object> of(Membership membership) {
        return Map.of(
                "members",
                membership.members().stream()
                        .map(
                                member ->
                                        Map.of(
                                                "node",
                                                member.id().value(),
                                                "address",
                                                member.address(),
                                                "votes",
                                                member.isVoter()))
                        .toList());
    }

    static Map<String, Object> of(StateComparison comparison) {
        return Map.of(
                "position",
                comparison.position(),
                "equal",
                comparison.isEqual(),
                "members",
                comparison.members().stream()
                        .map(
                                member ->
                                        Map.of(
                                                "node",
                                                member.node().value(),
                                                "verdict",
                                                member.verdict().name().toLowerCase(Locale.ROOT),
                                                "digest",
                                                member.digest().toHex(),
                                                "detail",
                                                member.detail()))
                        .toList());
    }

    static Map<String, Object> of(ReplicaNode node) {
        NodeStatus status = node.status();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("groups", status.groups());
        details.put("open", status.open());
        details.put("leading", status.leading());
        details.put("leaderless", status.leaderless());
        details.put("asleep", status.asleep());
        details.put("failed", status.failed());
        putConcerns(node.history().concerns(), details);
        return details;
    }
}
