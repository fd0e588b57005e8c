package io.quorate.cli.cluster;

import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.TypedName;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.json.Json;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code quorate cluster explain}. */
@Command(
        name = "explain",
        description =
                "Shows a sentence from each node: why it does not lead, decide or apply, or"
                        + " that all is well.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {"  quorate cluster explain", "  quorate cluster explain --json"})
final class ClusterExplainCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @ParentCommand private ClusterCommandGroup cluster = new ClusterCommandGroup();

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        NodeReplies nodes = NodeReplies.ask(cluster.endpoints().config(), false);
        List<Json> rows = new ArrayList<>();
        nodes.replies()
                .forEach(
                        (endpoint, reply) ->
                                rows.add(
                                        new Json()
                                                .put("node", reply.getNode())
                                                .put("endpoint", endpoint)
                                                .put("health", reply.getHealth())
                                                .put("role", reply.getRole())
                                                .put("explanation", reply.getExplanation())));
        nodes.failures()
                .forEach(
                        (endpoint, why) ->
                                rows.add(new Json().put("endpoint", endpoint).put("error", why)));
        if (nodes.replies().isEmpty()) {
            return CommandRunner.failed(
                    Failure.nobodyAnswers(), spec.commandLine(), new Json().put("nodes", rows));
        }
        if (cluster.json()) {
            out.println(new Json().put("nodes", rows));
        } else {
            lines(nodes).forEach(out::println);
        }
        return ExitCode.DONE;
    }

    /** A line for each node, by their numbers; then the silent endpoints that no member has. */
    static List<String> lines(NodeReplies nodes) {
        TreeMap<Integer, List<String>> byNode = new TreeMap<>();
        List<String> strangers = new ArrayList<>();
        nodes.failures()
                .forEach(
                        (endpoint, why) -> {
                            int node = nodes.nodeAt(endpoint);
                            if (node == 0) {
                                strangers.add(why.contains(endpoint) ? why : endpoint + ": " + why);
                            } else {
                                byNode.computeIfAbsent(node, id -> new ArrayList<>())
                                        .add("node " + node + ": " + why);
                            }
                        });
        Set<Integer> silent = Set.copyOf(byNode.keySet());
        for (StatusReply reply : nodes.replies().values()) {
            byNode.computeIfAbsent(reply.getNode(), id -> new ArrayList<>())
                    .add(TypedName.in(sentence(reply, silent)));
        }
        List<String> lines = new ArrayList<>();
        byNode.values().forEach(lines::addAll);
        lines.addAll(strangers);
        return lines;
    }

    /** Leaves out that a node cannot reach silent ones, which have their own lines. */
    private static String sentence(StatusReply reply, Set<Integer> silent) {
        String node = "node " + reply.getNode();
        String explanation = reply.getExplanation();
        for (LinkStatus link : reply.getLinksList()) {
            if (silent.contains(link.getNode())) {
                String told =
                        "; no connection to node " + link.getNode() + ": " + link.getProblem();
                explanation = explanation.replace(told, "");
            }
        }
        return explanation.startsWith(node) ? explanation : node + ": " + explanation;
    }
}
