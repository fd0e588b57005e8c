package io.quorate.spring;

import io.quorate.api.BackupStatus;
import io.quorate.api.Concern;
import io.quorate.api.EngineStatus;
import io.quorate.api.Membership;
import io.quorate.api.NodeStatus;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.api.StateComparison;
import io.quorate.api.TransportStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The answers of the Actuator's endpoints, as maps for JSON. */
final class ReplicaJson {

    private static final Comparator<BackupStatus> BACKUP_TROUBLE = Comparator.comparing(
                    (BackupStatus backup) -> backup.problem().isPresent())
            .thenComparing(BackupStatus::age);

    private ReplicaJson() {}

    /** The engine's status, with the concerns if there are any; {@code leader} is absent if none is known. */
    static Map<String, Object> details(Replica replica) {
        EngineStatus status = replica.engine().status();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("node", status.node().value());
        details.put("engine", status.engine());
        String configured = replica.configuredEngine();
        details.put("configuredEngine", configured);
        if (!configured.equals(status.engine())) {
            details.put(
                    "engineAdvice",
                    "set quorate.engine to %s, or run the operation switch-engine with %s"
                            .formatted(status.engine(), configured));
        }
        putTransport(replica.transport(), details);
        details.put("leading", status.leading());
        status.leader().ifPresent(leader -> details.put("leader", leader.value()));
        details.put("epoch", status.epoch());
        details.put("decided", status.decided());
        details.put("applied", status.applied());
        details.put("explanation", replica.engine().explain());
        replica.admin().backupStatus().ifPresent(backup -> details.put("backup", of(backup)));
        putConcerns(replica.concerns(), details);
        return details;
    }

    private static Map<String, Object> of(BackupStatus backup) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("position", backup.position());
        details.put("ageMillis", backup.age().toMillis());
        backup.snapshotTime().ifPresent(time -> details.put("snapshotTime", time.toString()));
        details.put("spoolBytes", backup.spoolBytes());
        backup.problem().ifPresent(problem -> details.put("problem", problem));
        return details;
    }

    /** The backups of the group that is furthest behind; one that fails comes first. */
    private static Optional<Map<String, Object>> worstBackup(ReplicaNode node) {
        Map<Integer, BackupStatus> groups = new TreeMap<>();
        for (int group : node.groups()) {
            node.replica(group)
                    .flatMap(replica -> replica.admin().backupStatus())
                    .ifPresent(backup -> groups.put(group, backup));
        }
        return groups.entrySet().stream()
                .max(Map.Entry.comparingByValue(BACKUP_TROUBLE))
                .map(worst -> {
                    Map<String, Object> details = of(worst.getValue());
                    details.put("group", worst.getKey());
                    return details;
                });
    }

    private static void putTransport(TransportStatus transport, Map<String, Object> details) {
        details.put("transport", transport.name());
        details.put("transportTls", transport.hasTls());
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
                        .map(member -> Map.of(
                                "node", member.id().value(), "address", member.address(), "votes", member.isVoter()))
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
                        .map(member -> Map.of(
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
        putTransport(node.transport(), details);
        worstBackup(node).ifPresent(backup -> details.put("backup", backup));
        List<Concern> concerns = new ArrayList<>(node.history().concerns());
        node.transportChange().ifPresent(change -> concerns.add(change.concern()));
        putConcerns(concerns, details);
        return details;
    }
}
