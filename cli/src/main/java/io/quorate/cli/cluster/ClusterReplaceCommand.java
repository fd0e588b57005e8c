package io.quorate.cli.cluster;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.namespace.FurtherNamespaces;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate cluster replace}. */
@Command(
        name = "replace",
        description = {
            "Replaces a node that has lost its data. It keeps its number, addresses, settings and"
                    + " certificate.",
            "The node becomes a learner, fetches a snapshot from the leader when it starts, and"
                    + " votes again once it has caught up. Files that it still has are set aside"
                    + " in its folder. It then gets its namespaces back from their other replicas.",
            "In a cluster of 'quorate up', this command starts the node. Elsewhere it waits for"
                    + " you or your supervisor to start it. If it is interrupted, repeat it."
        },
        footer = {
            "  quorate cluster replace 3",
            "  quorate cluster replace 3 --endpoints localhost:50051 --wait 3600 --json"
        })
final class ClusterReplaceCommand extends MemberChangeCommand {

    @Option(
            names = "--learner",
            description =
                    "Leaves the node a learner (default: only if the config of a cluster of"
                            + " 'quorate up' lists it as one).")
    private boolean learner;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "How long to wait for the node to start and to catch up (default:"
                            + " ${DEFAULT-VALUE} s).")
    private double seconds = 600;

    @Override
    Result change(KvAdmin admin, NodeId node, OptionalLong ifVersion)
            throws IOException, InterruptedException {
        Duration timeout = OptionValues.seconds("--wait", seconds);
        endpoints().limitEachCall();
        if (firstAnswer().filter(answer -> answer.status().hasGroup()).isPresent()) {
            throw new UsageException(
                    "a ReplicaNode that has lost its data needs a new ID: remove node "
                            + node
                            + " from each of its groups, and let the new node join them");
        }
        boolean votes = member(admin.members(), node).isVoter();
        Optional<ManagedNodes> managed =
                ManagedNodes.of(this, spec)
                        .filter(nodes -> nodes.members().table(node).isPresent());
        boolean staysLearner = learner || (!votes && managed.filter(isLearner(node)).isPresent());
        boolean isLost = !CatchUp.answers(admin, node);
        if (isLost) {
            demoteAndRestart(admin, node, ifVersion, managed);
        } else if (votes || staysLearner) {
            return new Result(
                    "runs and has its data; nothing was changed. To replace it, stop it first",
                    admin.members());
        }
        new CatchUp(this, timeout, isLost)
                .await(
                        admin,
                        node,
                        "it stays a learner until you repeat this command",
                        () -> managed.ifPresent(nodes -> nodes.requireRunning(node)));
        String done = isLost ? "was replaced" : "runs with its data";
        Result result =
                staysLearner
                        ? new Result(done + ", and is a learner", admin.members())
                        : new Result(
                                done + ", and is a voter",
                                admin.promote(node, OptionalLong.empty()));
        new FurtherNamespaces(endpoints(), err()).awaitRebuilt(node, timeout);
        return result;
    }

    private static Predicate<ManagedNodes> isLearner(NodeId node) {
        return nodes -> !nodes.members().table(node).orElseThrow().votes();
    }

    private static Member member(ClusterMembers members, NodeId node) {
        return members.membership()
                .member(node)
                .orElseThrow(
                        () ->
                                new UsageException(
                                        "node "
                                                + node
                                                + " is not a member; 'quorate cluster add'"
                                                + " adds a node under a new number"));
    }

    private void demoteAndRestart(
            KvAdmin admin, NodeId node, OptionalLong ifVersion, Optional<ManagedNodes> managed)
            throws IOException, InterruptedException {
        // Stop the node only if it is a voter. A running learner may be left from an interrupted
        // replacement, and may still be fetching its snapshot.
        boolean stops = managed.isPresent() && member(admin.members(), node).isVoter();
        admin.demote(node, ifVersion);
        if (stops) {
            managed.get().stop(node);
        }
        if (managed.isPresent()) {
            managed.get().startEmpty(node);
        } else {
            err().printf(
                            "node %s is a learner now; start it with its usual settings, and if it does not"
                                    + " join, with an empty data directory%n",
                            node);
        }
    }
}
