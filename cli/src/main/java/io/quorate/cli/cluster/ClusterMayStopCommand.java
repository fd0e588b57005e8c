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
import io.quorate.runtime.group.ContactWatch;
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
        footer = {"  quorate cluster may-stop 2", "  quorate cluster may-stop 3 2 1 --in-turn --json"})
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
                    out().println(mayStop ? "yes" : "no; first bring back what does not run, or move or add replicas");
                    verdict.refusals().forEach(out()::println);
                });
        return mayStop ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Under load, every replica lags at the first look. */
    private StopVerdict judge() throws InterruptedException {
        ReplicaLags lags = new ReplicaLags();
        StopVerdict verdict = look(lags);
        if (lags.isAnyBehind()
                && !(verdict.refusals().isEmpty() && verdict.warnings().isEmpty())) {
            Thread.sleep(ContactWatch.LAG_MAX.toMillis());
            endpoints().restartTimeout();
            verdict = look(lags);
        }
        return verdict;
    }

    private StopVerdict look(ReplicaLags lags) {
        List<Integer> stopping = numbers(nodes);
        Set<Integer> leavers = Set.copyOf(numbers(removed));
        Set<Integer> learners = Set.copyOf(numbers(demoted));
        NodeReplies replies = NodeReplies.ask(endpoints().configForPart(2));
        StatusReply newest = replies.replies().values().stream()
                .max(Comparator.comparingLong(StatusReply::getDecided))
                .orElseThrow(replies::whyNoReply);
        if (replies.clusters().size() > 1) {
            throw new UsageException("the endpoints belong to several clusters; name those of one");
        }
        ClusterVerdict cluster = replies.verdict();
        Set<Integer> members = members(cluster, node -> true);
        for (int node : stopping) {
            if (!members.contains(node)) {
                throw new UsageException("node " + node + " is not a member; 'quorate cluster members' shows them");
            }
        }
        Set<Integer> up = members(cluster, node -> node.condition().isUp());
        Set<Integer> voters = Sets.difference(members(cluster, NodeVerdict::votes), Sets.union(leavers, learners));
        // A node with a stalled disk may apply what the others decide, but helps to decide nothing.
        Set<Integer> stalled = members(cluster, ClusterMayStopCommand::hasStalledDisk);
        Set<Integer> full = members(cluster, NodeVerdict::diskFull);
        RunningQuorum ofDefault = new RunningQuorum(NamespaceRouter.DEFAULT, newest.getQuorum(), voters, up);
        lags.look(ofDefault, newest.getDecided(), lagsOf(cluster), Sets.union(stalled, fullIn(ofDefault, full)));
        List<RunningQuorum> quorums = new ArrayList<>(List.of(ofDefault));
        for (NamespaceStatus namespace : furtherNamespaces()) {
            RunningQuorum quorum = RunningQuorum.of(namespace);
            Set<Integer> unable = Sets.union(stalled, fullIn(quorum, full));
            lags.look(quorum, furthest(namespace), lagsOf(namespace), Sets.difference(unable, leavers));
            // A drain gives each replica of a leaver to a node that runs.
            quorums.add(quorum.withRunning(leavers));
        }
        return isInTurn
                ? StopVerdict.inTurn(quorums, stopping, Sets.difference(members, up), lags)
                : StopVerdict.atOnce(quorums, Set.copyOf(stopping), lags);
    }

    private List<NamespaceStatus> furtherNamespaces() {
        try (KvAdmin admin = endpoints().connectAdmin()) {
            return FurtherNamespaces.overview(admin).getNamespacesList().stream()
                    .filter(RunningQuorum::shouldServe)
                    .toList();
        }
    }

    /** A full disk helps to store no write. Where none is stored anyway, it still helps to read. */
    private static Set<Integer> fullIn(RunningQuorum quorum, Set<Integer> full) {
        return quorum.without(full).holds() ? full : Set.of();
    }

    private static boolean hasStalledDisk(NodeVerdict node) {
        return node.concerns().stream().anyMatch(concern -> concern.kind().equals(ConcernKind.DISK_STALLED.word()));
    }

    private static Map<Integer, Long> lagsOf(ClusterVerdict cluster) {
        return cluster.nodes().stream()
                .filter(node -> node.lag().isPresent())
                .collect(Collectors.toMap(NodeVerdict::node, node -> node.lag().getAsLong()));
    }

    private static Map<Integer, Long> lagsOf(NamespaceStatus namespace) {
        return namespace.getReplicasList().stream()
                .filter(ReplicaStatus::hasLag)
                .collect(Collectors.toMap(ReplicaStatus::getNode, ReplicaStatus::getLag));
    }

    private static long furthest(NamespaceStatus namespace) {
        return namespace.getReplicasList().stream()
                .filter(ReplicaStatus::hasLag)
                .mapToLong(replica -> replica.getState().getApplied())
                .max()
                .orElse(0);
    }

    private static Set<Integer> members(ClusterVerdict cluster, Predicate<NodeVerdict> which) {
        return cluster.nodes().stream().filter(which).map(NodeVerdict::node).collect(Collectors.toSet());
    }

    private static List<Integer> numbers(List<String> words) {
        return words.stream().map(word -> OptionValues.node(word).value()).toList();
    }
}
