package io.quorate.cli.cluster;

import com.google.common.collect.Maps;
import io.quorate.admin.json.Json;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.NodeProgress;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.Table;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.LongOperations;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate cluster snapshot}. */
@Command(
        name = "snapshot",
        description = {
            "Makes nodes take snapshots of their state, so that older parts of their logs can" + " be deleted.",
            "It covers every namespace, unless --namespace names one. Exit code 1 if one of them could not, or was left out.",
            NodeProgress.HELP
        },
        footer = {"  quorate cluster snapshot", "  quorate cluster snapshot --node 2 --json"})
final class ClusterSnapshotCommand extends ClusterCommand {

    private static final String NO_ADDRESS =
            "its address for clients is not known; set it with 'cluster move --client-address'";

    @Option(names = "--node", paramLabel = "N", description = "Only this node (default: all).")
    private @Nullable String node;

    /** @param error empty if the node has taken a snapshot */
    private record Outcome(NodeId node, long position, String error) {
        boolean hasFailed() {
            return !error.isEmpty();
        }

        Json json() {
            Json row = new Json().put("node", node.value());
            return hasFailed() ? row.put("error", error) : row.put("position", position);
        }
    }

    @Override
    public Integer call() {
        List<Member> members = chosen();
        Answer answer = firstAnswer().orElseThrow(Failure::nobodyAnswers);
        List<Outcome> first = snapshots(members, answer, answer.status().getNamespaceName());
        CheckScope scope = CheckScope.of(endpoints(), Map.of(answer.endpoint(), answer.status()));
        Map<String, List<Outcome>> all = new LinkedHashMap<>(Map.of(NamespaceRouter.DEFAULT, first));
        scope.namespaces().forEach(each -> all.put(each.getEntry().getName(), ofFurther(each, members, answer)));
        List<Json> results = new ArrayList<>();
        all.forEach((name, outcomes) -> results.add(json(outcomes).put("name", name)));
        report(scope.addTo(json(first), results), () -> print(all, scope));
        return !scope.isComplete()
                        || all.values().stream().flatMap(List::stream).anyMatch(Outcome::hasFailed)
                ? ExitCode.FAILED
                : ExitCode.DONE;
    }

    /** Each node gets the whole timeout, so this does not wait for those that are down. */
    private List<Outcome> ofFurther(NamespaceStatus namespace, List<Member> members, Answer answer) {
        List<Member> asked = new ArrayList<>();
        List<Outcome> outcomes = new ArrayList<>();
        for (Member member : members) {
            namespace.getReplicasList().stream()
                    .filter(replica -> replica.getNode() == member.id().value()
                            && replica.getCourse() == ReplicaStatus.Course.STAYING)
                    .forEach(replica -> {
                        if (replica.getUp()) {
                            asked.add(member);
                        } else {
                            outcomes.add(new Outcome(member.id(), 0, "it is down"));
                        }
                    });
        }
        outcomes.addAll(snapshots(asked, answer, namespace.getEntry().getName()));
        outcomes.sort(Comparator.comparing(Outcome::node));
        return outcomes;
    }

    /**
     * @param answer describes the routes to the members
     * @param namespace empty unless it is a further one
     */
    private List<Outcome> snapshots(List<Member> members, Answer answer, String namespace) {
        List<Outcome> outcomes = new ArrayList<>();
        for (Member member : members) {
            NodeRoute route =
                    NodeRoute.to(answer.endpoint()).toMember(answer.status(), member.id(), member.clientAddress());
            outcomes.add(
                    route.endpoint().isEmpty()
                            ? new Outcome(member.id(), 0, NO_ADDRESS)
                            : snapshot(member.id(), route, namespace));
        }
        return outcomes;
    }

    private Outcome snapshot(NodeId id, NodeRoute route, String namespace) {
        KvClientConfig whole = endpoints().configAfresh();
        KvClientConfig config = namespace.isEmpty() ? whole : whole.inNamespace(namespace);
        try (KvAdmin admin = KvAdmin.create(route.in(config));
                NodeProgress progress = new NodeProgress(endpoints(), err())) {
            LongOperations node = admin.longOperations(route.endpoint(), progress.patience());
            // A node whose replica does not run would relay the call.
            return namespace.isEmpty() || node.status().getNode() == id.value()
                    ? new Outcome(id, node.snapshot(), "")
                    : new Outcome(id, 0, NodeReplies.NO_REPLICA);
        } catch (RuntimeException e) {
            return new Outcome(id, 0, Failure.of(e).reason(endpoints().config(), route.endpoint()));
        }
    }

    private static Json json(List<Outcome> outcomes) {
        return new Json().put("snapshots", outcomes.stream().map(Outcome::json).toList());
    }

    private void print(Map<String, List<Outcome>> all, CheckScope scope) {
        Maps.filterValues(all, outcomes -> !outcomes.isEmpty()).forEach((name, outcomes) -> {
            if (all.size() > 1) {
                out().println("namespace " + name);
            }
            Table table = new Table("node", "snapshot at position", "");
            outcomes.forEach(each -> table.row(each.node(), each.hasFailed() ? "-" : each.position(), each.error()));
            table.print(out());
        });
        scope.printLeftOut(out());
    }

    private List<Member> chosen() {
        List<Member> members;
        try (KvAdmin admin = endpoints().connectAdmin()) {
            members = new ArrayList<>(admin.members().membership().members());
        }
        if (node != null) {
            NodeId id = OptionValues.node(node);
            members.removeIf(member -> !member.id().equals(id));
            if (members.isEmpty()) {
                throw new UsageException("node " + id + " is not a member");
            }
        }

        return members;
    }
}
