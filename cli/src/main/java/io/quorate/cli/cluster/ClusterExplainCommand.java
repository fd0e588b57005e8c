package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.local.FolderMembers;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** {@code quorate cluster explain}. */
@Command(
        name = "explain",
        description = {
            "Shows each node's explanation of why it does not lead, commit or apply.",
            "Of further namespaces it shows the states and problems; --namespace explains one in full."
        },
        footer = {"  quorate cluster explain", "  quorate cluster explain --json"})
final class ClusterExplainCommand extends ClusterCommand {

    @Override
    public Integer call() {
        NodeReplies nodes = NodeReplies.ask(endpoints().config());
        Json result = new Json().put("nodes", nodes.toJson(ClusterExplainCommand::json));
        if (nodes.replies().isEmpty()) {
            return CommandRunner.failed(nodes.whyNoReply(), spec.commandLine(), result);
        }
        CheckScope scope = CheckScope.of(endpoints(), nodes.replies());
        report(
                scope.addTo(
                        result,
                        scope.namespaces().stream()
                                .map(ClusterExplainCommand::namespaceJson)
                                .toList()),
                () -> {
                    print(lines(nodes));
                    scope.namespaces().forEach(this::printNamespace);
                    scope.printLeftOut(out());
                });
        return ExitCode.DONE;
    }

    private void printNamespace(NamespaceStatus namespace) {
        out().println("namespace " + namespace.getEntry().getName() + ": " + namespace.getState());
        problems(namespace).forEach(problem -> out().println("  " + TypedName.in(problem)));
    }

    private static Json namespaceJson(NamespaceStatus namespace) {
        return new Json()
                .put("name", namespace.getEntry().getName())
                .put("state", namespace.getState())
                .put("problems", problems(namespace));
    }

    private static List<String> problems(NamespaceStatus namespace) {
        return namespace.getReplicasList().stream()
                .filter(replica ->
                        !replica.getUp() || !replica.getState().getProblem().isEmpty())
                .map(replica -> "node "
                        + replica.getNode()
                        + ": "
                        + (replica.getUp() ? replica.getState().getProblem() : "it is down"))
                .toList();
    }

    /**
     * A node does not know that {@code quorate up} has started it, for which one command does it all. That command is
     * not for a namespace, which can lose its quorum while the cluster has one.
     */
    private void print(List<String> lines) {
        String salvage = TypedName.in("'quorate cluster salvage'");
        boolean isLocal = lines.stream().anyMatch(line -> line.contains(salvage))
                && endpoints().namespace().isEmpty()
                && endpoints()
                        .target()
                        .ownFolder()
                        .filter(folder -> new FolderMembers(folder).isManaged())
                        .isPresent();
        String command = isLocal ? TypedName.in("'" + endpoints().offer("quorate cluster recover") + "'") : salvage;
        lines.forEach(line -> out().println(
                        line.replace(salvage + " saves what the remaining", command + " saves what the remaining")));
    }

    private static Json json(String endpoint, StatusReply reply) {
        return new Json()
                .put("node", reply.getNode())
                .put("endpoint", endpoint)
                .put("health", reply.getHealth())
                .put("role", reply.getRole())
                .put("explanation", reply.getExplanation());
    }

    /**
     * The lines to print: first those of the nodes, ordered by ID, then one for each unreachable endpoint that belongs
     * to no member.
     */
    static List<String> lines(NodeReplies nodes) {
        TreeMap<Integer, List<String>> byNode = new TreeMap<>();
        List<String> nonMembers = new ArrayList<>();
        for (Map.Entry<String, String> failure : nodes.failures().entrySet()) {
            String endpoint = failure.getKey();
            String why = failure.getValue();
            int node = nodes.nodeAt(endpoint);
            if (node == 0) {
                nonMembers.add(why.contains(endpoint) ? why : endpoint + ": " + why);
            } else {
                byNode.computeIfAbsent(node, id -> new ArrayList<>()).add("node " + node + ": " + why);
            }
        }
        Set<Integer> silent = Set.copyOf(byNode.keySet());
        for (StatusReply reply : nodes.replies().values()) {
            byNode.computeIfAbsent(reply.getNode(), id -> new ArrayList<>()).add(TypedName.in(sentence(reply, silent)));
        }
        List<String> lines = new ArrayList<>();
        byNode.values().forEach(lines::addAll);
        lines.addAll(nonMembers);
        return lines;
    }

    /**
     * A node's explanation of its state. Leaves out its connection problems with the nodes in {@code silent}, since
     * each of those gets its own error line.
     */
    private static String sentence(StatusReply reply, Set<Integer> silent) {
        String node = "node " + reply.getNode();
        String explanation = reply.getExplanation();
        for (LinkStatus link : reply.getLinksList()) {
            if (silent.contains(link.getNode())) {
                String problem = "; no connection to node " + link.getNode() + ": " + link.getProblem();
                explanation = explanation.replace(problem, "");
            }
        }
        return explanation.startsWith(node) ? explanation : node + ": " + explanation;
    }
}
