package io.quorate.cli.cluster;

import com.google.common.collect.Sets;
import io.quorate.admin.json.Json;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.admin.v1.ReplicaStatus;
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
import io.quorate.runtime.core.CatchUpWatch;
import io.quorate.server.placement.RunningQuorum;
import io.quorate.server.status.ConcernKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
            "Says whether every namespace keeps a quorum of replicas that run and have caught up if nodes stop. Exit code 1 if not.",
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
    public Integer call() throws InterruptedException {
        StopVerdict verdict = judge();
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

    /** Under load, every replica lags at the first look. */
    private StopVerdict judge() throws InterruptedException {
        ReplicaLags lags = new ReplicaLags();
        StopVerdict verdict = look(lags);
        if (!lags.behind().isEmpty() && !verdict.equals(StopVerdict.YES)) {
            Thread.sleep(CatchUpWatch.LAG_MAX.toMillis());
            endpoints().restartTimeout();
            lags.clear();
            verdict = look(lags);
        }
        return verdict.equals(StopVerdict.YES) ? verdict : verdict.withWarnings(lags.behind());
    }

    private StopVerdict look(ReplicaLags lags) {
        List<Integer> stopping = numbers(nodes);
        Set<Integer> leavers = Set.copyOf(numbers(removed));
        Set<Integer> learners = Set.copyOf(numbers(demoted));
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
        RunningQuorum running =
                new RunningQuorum(NamespaceRouter.DEFAULT, newest.getQuorum(), voters, up);
        RunningQuorum ofDefault = lags.caughtUp(running, newest.getDecided(), lagsOf(cluster));
        List<RunningQuorum> quorums = new ArrayList<>(List.of(ofDefault));
        // A drain gives each replica of a leaver to a node that runs.
        furtherQuorums(lags).forEach(quorum -> quorums.add(quorum.withRunning(leavers)));
        // A restart in turn waits until its node is ready, and so has caught up.
        Set<Integer> down =
                Sets.union(
                        Sets.difference(members, up),
                        Sets.difference(running.running(), ofDefault.running()));
        return isInTurn
                ? StopVerdict.inTurn(quorums, stopping, down)
                : StopVerdict.atOnce(quorums, Set.copyOf(stopping));
    }

    private static Map<Integer, Long> lagsOf(ClusterVerdict cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.lag().isPresent() && !hasStalledDisk(node))
                .collect(Collectors.toMap(NodeVerdict::node, node -> node.lag().getAsLong()));
    }

    /** Such a node may apply what the others decide, but helps to decide nothing. */
    private static boolean hasStalledDisk(NodeVerdict node) {
        return node.concerns().stream()
                .anyMatch(concern -> concern.kind().equals(ConcernKind.DISK_STALLED.word()));
    }

    private List<RunningQuorum> furtherQuorums(ReplicaLags lags) {
        try (KvAdmin admin = endpoints().connectAdmin()) {
            return FurtherNamespaces.overview(admin).getNamespacesList().stream()
                    .filter(RunningQuorum::shouldServe)
                    .map(namespace -> caughtUp(namespace, lags))
                    .toList();
        }
    }

    private static RunningQuorum caughtUp(NamespaceStatus namespace, ReplicaLags lags) {
        List<ReplicaStatus> known =
                namespace.getReplicasList().stream().filter(ReplicaStatus::hasLag).toList();
        return lags.caughtUp(
                RunningQuorum.of(namespace),
                known.stream()
                        .mapToLong(replica -> replica.getState().getApplied())
                        .max()
                        .orElse(0),
                known.stream()
                        .collect(Collectors.toMap(ReplicaStatus::getNode, ReplicaStatus::getLag)));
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
