package io.quorate.cli.namespace;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.MovePlan;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceNode;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What each node carries before and after a plan. */
record Shares(NamespaceOverview overview, MovePlan plan) {

    private record Share(long replicas, long bytes) {}

    private Share before(NamespaceNode node) {
        return share(node, Namespace::getNodesList);
    }

    private Share after(NamespaceNode node) {
        Map<String, List<Integer>> moved = plan.getMovesList().stream()
                .collect(Collectors.toMap(MovePlan.Move::getName, MovePlan.Move::getAfterList));
        return share(node, namespace -> moved.getOrDefault(namespace.getName(), namespace.getNodesList()));
    }

    private Share share(NamespaceNode node, Function<Namespace, List<Integer>> nodes) {
        LongSummaryStatistics sizes = overview.getNamespacesList().stream()
                .filter(each -> nodes.apply(each.getEntry()).contains(node.getNode()))
                .mapToLong(NamespaceStatus::getBytes)
                .summaryStatistics();
        return new Share(sizes.getCount(), sizes.getSum());
    }

    private long leaders(NamespaceNode node) {
        return overview.getNamespacesList().stream()
                .filter(each -> each.getLeader() == node.getNode())
                .count();
    }

    private boolean isDrained(NamespaceNode node) {
        return plan.getDrainedList().contains(node.getNode());
    }

    /** The shares after the plan. */
    List<Json> json() {
        return overview.getNodesList().stream()
                .map(node -> new Json()
                        .put("node", node.getNode())
                        .put("zone", node.getRoom().getZone())
                        .put("up", node.getUp())
                        .put("drained", isDrained(node))
                        .put("diskFull", node.getRoom().getDiskFull())
                        .put("replicas", after(node).replicas())
                        .put("bytes", after(node).bytes())
                        .put("leaders", leaders(node)))
                .toList();
    }

    void print(PrintWriter out) {
        Table table = new Table("NODE", "ZONE", "REPLICAS", "SIZE", "LEADS", "");
        for (NamespaceNode node : overview.getNodesList()) {
            Share before = before(node);
            Share after = after(node);
            table.row(
                    node.getNode(),
                    NamespaceText.orDash(node.getRoom().getZone()),
                    change(before.replicas(), after.replicas()),
                    change(Amount.ofBytes(before.bytes()), Amount.ofBytes(after.bytes())),
                    leaders(node),
                    remarks(node));
        }
        table.print(out, "LEADS");
    }

    private String remarks(NamespaceNode node) {
        return Stream.of(
                        node.getUp() ? "" : "down",
                        isDrained(node) ? "drained" : "",
                        node.getRoom().getDiskFull() ? "disk full" : "")
                .filter(remark -> !remark.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String change(Object before, Object after) {
        return before.equals(after) ? before.toString() : before + " -> " + after;
    }
}
