package io.quorate.cli.cluster;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code quorate cluster add}. */
@Command(
        name = "add",
        description = {
            "Adds a node to the members, as a learner: it gets every decision and does not vote.",
            "Start the node itself with a config that lists it with role = \"learner\" beside"
                    + " the present members. For a cluster of 'quorate up', this command prints"
                    + " what to add to its config.",
            "Once the cluster uses programs or deadlines, the node must run before it is added."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate cluster add 4 --address localhost:7382 --client-address localhost:50054",
            "  quorate cluster add 4 --address localhost:7382 --client-address localhost:50054"
                    + " --voter"
        })
final class ClusterAddCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @ParentCommand private ClusterCommandGroup cluster = new ClusterCommandGroup();

    @Parameters(paramLabel = "NODE", description = "The number of the new node, never used before.")
    private String node = "";

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            required = true,
            description = "Where its transport listens.")
    private String address = "";

    @Option(
            names = "--client-address",
            paramLabel = "HOST:PORT",
            description = "Where it serves clients.")
    private String clientAddress = "";

    @Option(
            names = "--voter",
            description =
                    "Waits until it has caught up, then lets it vote. The node must be running.")
    private boolean voter;

    @Mixin private IfVersion ifVersion = new IfVersion();

    @Mixin private CatchUp catchUp = new CatchUp();

    @Override
    public Integer call() throws InterruptedException {
        NodeId id = OptionValues.node(node);
        requireEndpoint(clientAddress);
        Member member = new Member(id, address, clientAddress, Member.Role.LEARNER);
        try (MemberEdit edit = new MemberEdit(spec, cluster)) {
            ClusterMembers members = edit.add(member, ifVersion.version());
            cluster.endpoints()
                    .configWithout(clientAddress)
                    .ifPresent(config -> tellHowToStart(config, id));
            if (voter) {
                members = promoted(edit, id);
            }
            edit.done(
                    "node "
                            + id
                            + (voter
                                    ? " is a voter"
                                    : TypedName.in(
                                            " is a learner; next: quorate cluster promote "
                                                    + id
                                                    + cluster.endpoints().again())),
                    members);
        }
        return ExitCode.DONE;
    }

    private void tellHowToStart(Path config, NodeId id) {
        spec.commandLine()
                .getErr()
                .printf(
                        """
    To start node %s on this machine, add these lines to %s

    [[cluster.members]]
    id = %s
    address = "%s"
    client_address = "%s"
    role = "learner"

    and run: %s
    """,
                        id,
                        config,
                        id,
                        address,
                        clientAddress,
                        TypedName.in("quorate up" + cluster.endpoints().again()));
    }

    private ClusterMembers promoted(MemberEdit edit, NodeId id) throws InterruptedException {
        try {
            catchUp.await(edit, id);
            return edit.promote(id, IfVersion.ANY);
        } catch (KvClientException e) {
            throw new IllegalStateException(
                    "node " + id + " is a learner, and no voter yet: " + e.getMessage(), e);
        }
    }

    /** Refuses an address at which no client could call; there may be none. */
    static void requireEndpoint(String address) {
        try {
            if (!address.isEmpty()) {
                KvClientConfig.of(List.of(address));
            }
        } catch (IllegalArgumentException e) {
            throw new UsageException(CommandRunner.message(e));
        }
    }
}
