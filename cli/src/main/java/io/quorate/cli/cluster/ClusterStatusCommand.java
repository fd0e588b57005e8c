package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.admin.json.StatusJson;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.v1.ClusterHealthReply;
import io.quorate.kv.v1.MemberHealth;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code quorate cluster status}. */
@Command(
        name = "status",
        description = "Shows the status of a cluster: its health, its leader, its members. Exit code"
                + " 1 if it has no leader or takes no writes, and 6 if no node answers.",
        footer = {"  quorate cluster status", "  quorate cluster status --endpoints localhost:50052 --json"})
final class ClusterStatusCommand extends ClusterCommand {

    @Override
    public Integer call() {
        NodeReplies nodes = NodeReplies.ask(endpoints().config());
        if (nodes.replies().isEmpty()) {
            throw nodes.whyNoReply();
        }
        Optional<Map.Entry<String, StatusReply>> leader = nodes.replies().entrySet().stream()
                .filter(entry -> entry.getValue().getLeading())
                .max(Comparator.comparingLong(entry -> entry.getValue().getEpoch()));
        Optional<ClusterHealthReply> health = leader.flatMap(entry -> health(entry.getKey()));
        report(json(nodes, leader.map(Map.Entry::getValue), health), () -> StatusText.print(out(), nodes, endpoints()));
        return health.isPresent() && nodes.serves() ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Requests the cluster's health from the leader; empty if it has lost leadership since. */
    private Optional<ClusterHealthReply> health(String route) {
        try (KvClient client =
                Endpoints.create(NodeRoute.parse(route).in(endpoints().config()))) {
            return Optional.of(client.clusterHealth().join());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private static Json json(NodeReplies nodes, Optional<StatusReply> leader, Optional<ClusterHealthReply> health) {
        List<Json> rows = new ArrayList<>();
        nodes.replies().forEach((endpoint, reply) -> rows.add(StatusJson.of(endpoint, reply)));
        List<Json> silent = new ArrayList<>();
        for (Map.Entry<String, String> failure : nodes.failures().entrySet()) {
            silent.add(new Json()
                    .put("node", nodes.nodeAt(failure.getKey()))
                    .put("endpoint", failure.getKey())
                    .put("error", failure.getValue()));
        }
        List<Json> members = new ArrayList<>();
        health.ifPresent(known -> known.getMembersList().forEach(m -> members.add(json(m))));
        StatusReply newest = EngineText.newest(nodes.replies().values());
        return new Json()
                .put("cluster", nodes.replies().firstEntry().getValue().getCluster())
                .put("health", nodes.verdict().state().health())
                .put("leader", leader.map(StatusReply::getNode).orElse(0))
                .put("engine", newest.getEngine())
                .put("generation", newest.getGeneration())
                .put("epoch", leader.map(StatusReply::getEpoch).orElse(0L))
                .put("decided", leader.map(StatusReply::getDecided).orElse(0L))
                .put("members", members)
                .put("nodes", rows)
                .put("unreachable", silent);
    }

    private static Json json(MemberHealth member) {
        return new Json()
                .put("node", member.getNode())
                .put("clientAddress", member.getClientAddress())
                .put("votes", member.getVotes())
                .put("up", member.getUp())
                .put("sinceContactMillis", member.hasSinceContactMillis() ? member.getSinceContactMillis() : null);
    }
}
