package io.quorate.cli.cluster;

import io.quorate.admin.v1.NamespaceLog;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.Confirmation;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.namespace.FurtherNamespaces;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate cluster replace}. */
@Command(
        name = "replace",
        description = {
            "Replaces a node that has lost its data. It keeps its number, addresses, settings and" + " certificate.",
            "The node becomes a learner, fetches a snapshot from the leader when it starts, and"
                    + " votes again once it has caught up. Files that it still has are set aside"
                    + " in its folder. It then gets its namespaces back from their other replicas.",
            "A node that runs, and has lost only the files of its further namespaces, gives up only those. The command asks first if a namespace cannot do without them.",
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
            description = "Leaves the node a learner (default: only if the config of a cluster of"
                    + " 'quorate up' lists it as one).")
    private boolean learner;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long to wait for the node to start and to catch up (default:" + " ${DEFAULT-VALUE} s).")
    private double seconds = 600;

    @Option(
            names = "--yes",
            description = "Gives up replicas that their namespaces cannot do without, and does not ask.")
    private boolean yes;

    @Override
    Result change(KvAdmin admin, NodeId node, OptionalLong ifVersion) throws IOException, InterruptedException {
        Duration timeout = OptionValues.seconds("--wait", seconds);
        endpoints().limitEachCall();
        if (firstAnswer().filter(answer -> answer.status().hasGroup()).isPresent()) {
            throw new UsageException(
                    "a ReplicaNode that has lost its data needs a new ID: start a node with one, and let its application call ReplicaNode.replace for node "
                            + node);
        }
        boolean votes = member(admin.members(), node).isVoter();
        Optional<ManagedNodes> managed = ManagedNodes.of(this, spec)
                .filter(nodes -> nodes.members().table(node).isPresent());
        boolean staysLearner =
                learner || (!votes && managed.filter(isLearner(node)).isPresent());
        boolean isLost = !LearnerWait.answers(admin, node);
        NamespaceLog log = FurtherNamespaces.logOf(admin, node);
        boolean hasLostLog = !isLost && log.getLost();
        FurtherNamespaces namespaces = new FurtherNamespaces(endpoints(), err());
        List<String> depending = isLost || hasLostLog ? FurtherNamespaces.dependingOn(admin, node) : List.of();
        requireConsent(node, depending);
        if (hasLostLog) {
            admin.namespaces().replaceLog(node);
            if (votes || staysLearner) {
                namespaces.awaitRebuilt(node, timeout);
                return new Result("has replaced its replicas of namespaces", admin.members());
            }
        }
        if (isLost) {
            demoteAndRestart(admin, node, ifVersion, managed);
            if (!depending.isEmpty()) {
                admin.namespaces().replaceLog(node);
            }
        } else if (votes || staysLearner) {
            if (!log.getProblem().isEmpty()) {
                throw new IllegalStateException(
                        "nothing was changed: node %s does not know its files to be lost, but %s. To replace it anyway, stop it first"
                                .formatted(node, log.getProblem()));
            }
            return new Result(
                    "runs and has its data; nothing was changed. To replace it, stop it first", admin.members());
        }
        String done = isLost ? "was replaced" : "runs with its data";
        Result result;
        try {
            new LearnerWait(this, timeout, isLost)
                    .await(
                            admin,
                            node,
                            "it stays a learner until you repeat this command",
                            () -> managed.ifPresent(nodes -> nodes.requireRunning(node)));
            result = staysLearner
                    ? new Result(done + ", and is a learner", admin.members())
                    : new Result(done + ", and is a voter", admin.promote(node, OptionalLong.empty()));
        } catch (KvClientException e) {
            throw LearnerWait.unfinished(node, e);
        }
        namespaces.awaitRebuilt(node, timeout);
        return result;
    }

    private void requireConsent(NodeId node, List<String> names) throws IOException {
        if (!names.isEmpty() && !yes) {
            err().printf(
                            "Node %s has the only copy of these namespaces, or one that their majority needs: %s.%nReplacing it sets those files aside. If they can be put back, do that instead; 'quorate cluster salvage --namespace' saves what they hold.%n",
                            node, String.join(", ", names));
            Confirmation.require(err());
        }
    }

    private static Predicate<ManagedNodes> isLearner(NodeId node) {
        return nodes -> !nodes.members().table(node).orElseThrow().votes();
    }

    private static Member member(ClusterMembers members, NodeId node) {
        return members.membership()
                .member(node)
                .orElseThrow(() -> new UsageException("node "
                        + node
                        + " is not a member; 'quorate cluster add'"
                        + " adds a node under a new number"));
    }

    private void demoteAndRestart(KvAdmin admin, NodeId node, OptionalLong ifVersion, Optional<ManagedNodes> managed)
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
