package io.quorate.cli.cluster;

import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.FolderMembers;
import io.quorate.cli.local.FolderMembers.Mark;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import io.quorate.server.config.Config;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster resize}. */
@Command(
        name = "resize",
        description = {
            "Grows or shrinks a cluster of 'quorate up' to a number of voters, one at a time.",
            "A new node gets the next number, free ports and a certificate. Voters that are down"
                    + " are removed first, then those with the highest numbers; their data stays."
                    + " If it is interrupted, repeat it."
        },
        footer = {"  quorate cluster resize 5", "  quorate cluster resize 3 --dir my-cluster --json"})
final class ClusterResizeCommand extends ClusterCommand implements Endpoints.WholeCluster {

    /** Each voter is a process on this machine, so a larger number is probably a typing error. */
    private static final int VOTERS_MAX = 31;

    @Parameters(paramLabel = "VOTERS", description = "The number of voters, from 1 to " + VOTERS_MAX + ".")
    private int voters;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "How long to wait for each new node to catch up (default: ${DEFAULT-VALUE} s).")
    private double seconds = 600;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (voters < 1 || voters > VOTERS_MAX) {
            throw new UsageException(voters + " voters are not between 1 and " + VOTERS_MAX);
        }
        Duration timeout = OptionValues.seconds("--wait", seconds);
        ManagedNodes nodes = ManagedNodes.of(this, spec)
                .orElseThrow(() -> new UsageException("name the --dir of a cluster that 'quorate up' has"
                        + " started; change any other with 'quorate"
                        + " cluster add' and 'quorate cluster remove'"));
        ClusterMembers members = resize(nodes, timeout);
        MembersText.warnOfTwoVoters(err(), members);
        report(MembersText.json(members), () -> MembersText.print(out(), members));
        return ExitCode.DONE;
    }

    private ClusterMembers resize(ManagedNodes nodes, Duration timeout) throws IOException, InterruptedException {
        while (true) {
            endpoints().restartTimeout();
            // Each step uses a new client, since a step may add a certificate authority that the
            // client must trust.
            try (KvAdmin admin = endpoints().connectAdmin()) {
                ClusterMembers members = admin.members();
                updateFolder(nodes, members.membership());
                endpoints().restartTimeout();
                int now = members.membership().voters().size();
                if (now < voters) {
                    grow(nodes, admin, members.membership(), timeout);
                } else if (now > voters) {
                    shrink(admin, members);
                } else {
                    return members;
                }
            }
        }
    }

    /**
     * Updates the cluster's folder to match the current membership. This also covers changes that an earlier command
     * made before it was interrupted.
     */
    private static void updateFolder(ManagedNodes nodes, Membership members) throws IOException, InterruptedException {
        FolderMembers folder = nodes.members();
        for (Config.MemberConfig table : folder.config().members()) {
            boolean wasRemoved = table.votes() && !members.contains(table.id());
            if (wasRemoved || members.voters().contains(table.id())) {
                folder.follow(members, table.id());
            }
        }
        nodes.dropRemoved();
    }

    private void grow(ManagedNodes nodes, KvAdmin admin, Membership members, Duration timeout)
            throws IOException, InterruptedException {
        NodeId node = nodes.members().next(members);
        nodes.members().set(node, Mark.JOINING);
        nodes.add(admin, node, "", "", OptionalLong.empty());
        new LearnerWait(this, timeout)
                .await(
                        admin,
                        node,
                        "it stays a learner until you repeat this command",
                        () -> nodes.requireRunning(node));
        admin.promote(node, OptionalLong.empty());
        err().println("node " + node + " is a voter");
    }

    private void shrink(KvAdmin admin, ClusterMembers members) throws InterruptedException {
        NodeId node = toRemove(admin, members);
        admin.remove(node, OptionalLong.empty());
        err().println("node " + node + " was removed");
    }

    private NodeId toRemove(KvAdmin admin, ClusterMembers members) throws InterruptedException {
        List<NodeId> highestFirst = members.membership().voters().stream()
                .sorted(Comparator.reverseOrder())
                .toList();
        endpoints().limitEachCall();
        for (NodeId node : highestFirst) {
            // Prefer to remove a node that is down. A new leader may not have heard from a running
            // node yet, so wait for an answer before treating the node as down.
            if (!LearnerWait.isInContact(members, node) && !LearnerWait.answers(admin, node)) {
                return node;
            }
        }
        return highestFirst.get(0);
    }
}
