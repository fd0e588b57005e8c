package io.quorate.cli.cluster;

import io.quorate.api.NodeId;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import io.quorate.server.json.Json;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** {@code quorate cluster transfer-leader}. */
@Command(
        name = "transfer-leader",
        description =
                "Hands leadership to another voter: the most up-to-date one, if none is named.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate cluster transfer-leader",
            "  quorate cluster transfer-leader 2 --json"
        })
final class ClusterTransferCommand implements Callable<Integer> {

    @Spec private CommandSpec spec = CommandSpec.create();

    @ParentCommand private ClusterCommandGroup cluster = new ClusterCommandGroup();

    @Parameters(paramLabel = "NODE", arity = "0..1", description = "The voter that takes over.")
    private @Nullable String node;

    @Override
    public Integer call() {
        Optional<NodeId> target = Optional.ofNullable(node).map(OptionValues::node);
        try (KvAdmin admin = cluster.endpoints().connectAdmin()) {
            Optional<NodeId> leader =
                    admin.transferLeadership(target).or(() -> target).or(() -> leader(admin));
            spec.commandLine()
                    .getOut()
                    .println(
                            cluster.json()
                                    ? new Json().put("leader", leader.map(NodeId::value).orElse(0))
                                    : leader.map(id -> "node " + id + " leads")
                                            .orElse("another node leads"));
        }
        return ExitCode.DONE;
    }

    /** The new leader, which the old one may not know yet; empty if no node knows it. */
    private Optional<NodeId> leader(KvAdmin admin) {
        try {
            ClusterMembers members = admin.members();
            while (members.leader().isEmpty() && cluster.endpoints().isTimeLeft()) {
                members = admin.members();
            }
            return members.leader();
        } catch (KvClientException e) {
            return Optional.empty();
        }
    }
}
