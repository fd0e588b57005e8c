package io.quorate.cli.cluster;

import com.google.common.collect.Sets;
import io.quorate.admin.json.Json;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import io.quorate.cli.namespace.FurtherNamespaces;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.NodeVerdict;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.placement.RunningQuorum;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster may-stop}. */
@Command(
        name = "may-stop",
        description = {
            "Says whether every namespace keeps a quorum of running replicas if nodes stop. Exit code 1 if not.",
            "It changes nothing, and does not keep anybody from stopping another node."
        },
        footer = {
            "  quorate cluster may-stop 2",
            "  quorate cluster may-stop 3 2 1 --in-turn --json"
        })
final class ClusterMayStopCommand extends ClusterCommand implements Endpoints.WholeCluster {

    @Parameters(paramLabel = "NODE", arity = "1..*", description = "The numbers of the nodes.")
    private List<String> nodes = new ArrayList<>();

    @Option(
            names = "--in-turn",
            description =
                    "The nodes restart one by one, in this order, which brings back those that are down. Only warns of namespaces that can never spare a node, or have no quorum anyway.")
    private boolean isInTurn;

    @Option(
            names = "--removed",
            paramLabel = "NODE",
            description = "A member that will be drained and removed before; may be repeated.")
    private List<String> removed = new ArrayList<>();

    @Option(
            names = "--demoted",
            paramLabel = "NODE",
            description = "A member that will be a learner by then; may be repeated.")
    private List<String> demoted = new ArrayList<>();

    @Override
    public Integer call() {
        StopVerdict verdict =
                judge(numbers(nodes), Set.copyOf(numbers(removed)), Set.copyOf(numbers(demoted)));
        boolean mayStop = verdict.refusals().isEmpty();
        report(
                new Json()
                        .put("mayStop", mayStop)
                        .put("refusals", verdict.refusals())
                        .put("warnings", verdict.warnings()),
                () -> {
                    verdict.warnings().forEach(warning -> Warning.print(err(), warning));
                    out().println(
                                    mayStop
                                            ? "yes"
                                            : "no; first bring back what does not run, or move or add replicas");
                    verdict.refusals().forEach(out()::println);
                });
        return mayStop ? ExitCode.DONE : ExitCode.FAILED;
    }

    private StopVerdict judge(List<Integer> stopping, Set<Integer> leavers, Set<Integer> learners) {
        NodeReplies replies = NodeReplies.ask(endpoints().configForPart(2), false);
        StatusReply newest =
                replies.replies().values().stream()
                        .max(Comparator.comparingLong(StatusReply::getDecided))
                        .orElseThrow(replies::whyNoReply);
        if (replies.clusters().size() > 1) {
            throw new UsageException("the endpoints belong to several clusters; name those of one");
        }
        ClusterVerdict cluster = replies.verdict();
        Set<Integer> members = members(cluster, node -> true);
        for (int node : stopping) {
            if (!members.contains(node)) {
                throw new UsageException(
                        "node " + node + " is not a member; 'quorate cluster members' shows them");
            }
        }
        Set<Integer> up = members(cluster, node -> node.condition().isUp());
        Set<Integer> voters =
                Sets.difference(
                        members(cluster, NodeVerdict::votes), Sets.union(leavers, learners));
        List<RunningQuorum> quorums = new ArrayList<>();
        quorums.add(new RunningQuorum(NamespaceRouter.DEFAULT, newest.getQuorum(), voters, up));
        // A drain gives each replica of a leaver to a node that runs.
        furtherQuorums().forEach(quorum -> quorums.add(quorum.withRunning(leavers)));
        return isInTurn
                ? StopVerdict.inTurn(quorums, stopping, Sets.difference(members, up))
                : StopVerdict.atOnce(quorums, Set.copyOf(stopping));
    }

    private List<RunningQuorum> furtherQuorums() {
        try (KvAdmin admin = endpoints().connectAdmin()) {
            return RunningQuorum.allOf(FurtherNamespaces.overview(admin));
        }
    }

    private static Set<Integer> members(ClusterVerdict cluster, Predicate<NodeVerdict> which) {
        return cluster.nodes().stream()
                .filter(which)
                .map(NodeVerdict::node)
                .collect(Collectors.toSet());
    }

    private static List<Integer> numbers(List<String> words) {
        return words.stream().map(word -> OptionValues.node(word).value()).toList();
    }
}
