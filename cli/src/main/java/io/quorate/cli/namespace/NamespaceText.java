package io.quorate.cli.namespace;

import com.google.common.collect.Maps;
import io.quorate.admin.json.Json;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.HostPort;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.TypedName;
import io.quorate.server.route.PortState;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One namespace, as text and as JSON. */
record NamespaceText(NamespaceOverview overview, NamespaceStatus status) {

    private Namespace entry() {
        return status.getEntry();
    }

    Json json() {
        return new Json()
                .put("name", entry().getName())
                .put("id", HexFormat.of().toHexDigits(entry().getId()))
                .put("group", entry().getGroup())
                .put("state", status.getState())
                .put("engine", status.getEngine())
                .put("settings", object(entry().getSettingsMap()))
                .put("bytes", status.getBytes())
                .put("quotaBytes", entry().getQuotaBytes())
                .put("historyVersions", entry().getHistoryVersions())
                .put("historyBytes", entry().getHistoryBytes())
                .put("created", Instant.ofEpochMilli(entry().getCreatedMillis()).toString())
                .put("source", entry().hasRestore() ? entry().getRestore().getSource() : null)
                .put("nodes", entry().getNodesList())
                .put("chosenReplicas", entry().getChosenReplicas() == 0 ? null : entry().getChosenReplicas())
                .put("whyOneCopy", status.getWhyOneCopy().isEmpty() ? null : status.getWhyOneCopy())
                .put("leader", status.getLeader() == 0 ? null : status.getLeader())
                .put(
                        "replicas",
                        status.getReplicasList().stream().map(this::json).toList())
                .put("ports", object(entry().getPortsMap()))
                .put("ownAddresses", object(ownAddresses()))
                .put("sharedAddresses", object(sharedAddresses()));
    }

    private Json json(ReplicaStatus replica) {
        return new Json()
                .put("node", replica.getNode())
                .put("zone", replica.getZone())
                .put("up", replica.getUp())
                .put("role", role(replica))
                .put("course", course(replica))
                .put("asleep", replica.getState().getAsleep())
                .put("lag", replica.hasLag() ? replica.getLag() : null)
                .put("bytes", replica.getState().getBytes())
                .put("hasConcern", replica.getState().getNeedsPerson())
                .put("problem", problem(replica).orElse(null));
    }

    private static Json object(Map<String, ?> values) {
        Json json = new Json();
        new TreeMap<>(values).forEach(json::put);
        return json;
    }

    static Table newTable() {
        return new Table("NAME", "STATE", "ENGINE", "NODES", "LEADER", "SIZE", "PORTS", "");
    }

    void addRow(Table table) {
        String ports = new TreeMap<>(entry().getPortsMap())
                .entrySet().stream()
                        .map(port -> port.getKey() + ":" + port.getValue())
                        .collect(Collectors.joining(","));
        table.row(
                entry().getName(),
                status.getState(),
                status.getEngine(),
                joined(entry().getNodesList()),
                status.getLeader() == 0 ? "-" : status.getLeader(),
                size(),
                orDash(ports),
                remarks(status));
    }

    void print(PrintWriter out) {
        out.printf("namespace  %s, %s%n", entry().getName(), status.getState());
        out.printf(
                "engine     %s%s%n",
                status.getEngine(),
                entry().getSettingsCount() == 0 ? "" : ", created with " + new TreeMap<>(entry().getSettingsMap()));
        if (entry().hasRestore()) {
            out.printf("source     %s%n", entry().getRestore().getSource());
        }
        if (!status.getWhyOneCopy().isEmpty()) {
            out.printf("copies     only one: %s%n", status.getWhyOneCopy());
        }
        out.printf("size       %s%s%n", size(), entry().getQuotaBytes() == 0 ? ", no quota" : "");
        out.printf(
                "history    %d versions, %s%n%n",
                entry().getHistoryVersions(), Amount.ofBytes(entry().getHistoryBytes()));
        Table replicas = new Table("NODE", "ZONE", "ROLE", "LAG", "SIZE", "");
        for (ReplicaStatus replica : status.getReplicasList()) {
            replicas.row(
                    replica.getNode(),
                    orDash(replica.getZone()),
                    role(replica),
                    replica.hasLag() ? replica.getLag() : "-",
                    Amount.ofBytes(replica.getState().getBytes()),
                    remark(replica));
        }
        replicas.print(out);
        out.println();
        printAddresses(out);
    }

    private void printAddresses(PrintWriter out) {
        String name = entry().getName();
        ownAddresses()
                .forEach((protocol, addresses) -> out.printf(
                        "%-5s %s (its own)%n",
                        protocol, addresses.isEmpty() ? "open at no node" : String.join(",", addresses)));
        sharedAddresses()
                .forEach((protocol, addresses) -> out.printf("%-5s %s%n", protocol, String.join(",", addresses)));
        out.printf("At a shared address, its user USER logs in as %s.USER. Try:%n", name);
        out.println(TypedName.in("  quorate kv put greeting hello --namespace " + name));
        out.println(TypedName.in("  quorate user add USER --role write --password-file FILE --namespace " + name));
    }

    private SortedMap<String, List<String>> sharedAddresses() {
        SortedMap<String, List<String>> all = new TreeMap<>();
        for (NamespaceNode node : overview.getNodesList()) {
            Maps.filterValues(node.getAddressesMap(), address -> !address.isEmpty())
                    .forEach((protocol, address) -> all.computeIfAbsent(protocol, first -> new ArrayList<>())
                            .add(address));
        }
        return all;
    }

    private SortedMap<String, List<String>> ownAddresses() {
        SortedMap<String, List<String>> all = new TreeMap<>();
        entry().getPortsMap().forEach((protocol, port) -> all.put(protocol, ownAddresses(protocol, port)));
        return all;
    }

    private List<String> ownAddresses(String protocol, int port) {
        return overview.getNodesList().stream()
                .filter(node -> ReportedPorts.state(node, entry(), protocol) == PortState.OPEN)
                .flatMap(node -> HostPort.findLenient(node.getAddressesOrDefault(protocol, ""))
                        .map(shared -> new HostPort(shared.host(), port + node.getPortOffset()).toString())
                        .stream())
                .toList();
    }

    private String size() {
        String used = Amount.ofBytes(status.getBytes());
        return entry().getQuotaBytes() == 0 ? used : used + " of " + Amount.ofBytes(entry().getQuotaBytes());
    }

    private String role(ReplicaStatus replica) {
        if (!replica.hasLag()) {
            return "none";
        }
        if (replica.getNode() == status.getLeader()) {
            return "leader";
        }
        return replica.getState().getVotes() ? "follower" : "learner";
    }

    private static String course(ReplicaStatus replica) {
        return replica.getCourse().name().toLowerCase(Locale.ROOT);
    }

    private static Optional<String> problem(ReplicaStatus replica) {
        return replica.getUp()
                ? Optional.of(replica.getState().getProblem()).filter(problem -> !problem.isEmpty())
                : Optional.of("down");
    }

    private static String remark(ReplicaStatus replica) {
        Stream<String> move =
                replica.getCourse() == ReplicaStatus.Course.STAYING ? Stream.empty() : Stream.of(course(replica));
        Optional<String> problem = problem(replica)
                .or(() -> Optional.of("has a concern")
                        .filter(_ -> replica.getState().getNeedsPerson()));
        return Stream.concat(move, problem.stream()).collect(Collectors.joining(", "));
    }

    private static String remarks(NamespaceStatus status) {
        List<String> remarks = new ArrayList<>();
        if (!status.getWhyOneCopy().isEmpty()) {
            remarks.add("only one copy: " + status.getWhyOneCopy());
        }
        for (ReplicaStatus replica : status.getReplicasList()) {
            if (!remark(replica).isEmpty()) {
                remarks.add("node " + replica.getNode() + ": " + remark(replica));
            }
        }
        return String.join("; ", remarks);
    }

    /** What a namespace that starts or moves is waiting for. */
    static String progress(NamespaceStatus status) {
        String remarks = remarks(status);
        return status.getEntry().getName() + ": " + (remarks.isEmpty() ? "its members have yet to settle" : remarks);
    }

    /** Such as {@code nodes 1,2,3}. */
    static String nodes(List<Integer> nodes) {
        return (nodes.size() == 1 ? "node " : "nodes ") + joined(nodes);
    }

    static String joined(List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    static String orDash(String text) {
        return text.isEmpty() ? "-" : text;
    }
}
