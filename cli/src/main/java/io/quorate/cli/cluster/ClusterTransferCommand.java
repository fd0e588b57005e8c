package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.api.NodeId;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster transfer-leader}. */
@Command(
        name = "transfer-leader",
        description = "Transfers leadership to another voter: the most up-to-date one, if none is named.",
        footer = {"  quorate cluster transfer-leader", "  quorate cluster transfer-leader 2 --json"})
final class ClusterTransferCommand extends ClusterCommand {

    @Parameters(paramLabel = "NODE", arity = "0..1", description = "The voter that takes over.")
    private @Nullable String node;

    @Override
    public Integer call() {
        Optional<NodeId> target = Optional.ofNullable(node).map(OptionValues::node);
        try (KvAdmin admin = endpoints().connectAdmin()) {
            Optional<NodeId> leader =
                    admin.transferLeadership(target).or(() -> target).or(() -> leader(admin));
            report(
                    new Json().put("leader", leader.map(NodeId::value).orElse(0)),
                    leader.map(id -> "node " + id + " leads").orElse("another node leads"));
        }
        return ExitCode.DONE;
    }

    /** Polls for the new leader, which the old one may not know yet; empty if none is found. */
    private Optional<NodeId> leader(KvAdmin admin) {
        try {
            ClusterMembers members = admin.members();
            while (members.leader().isEmpty() && endpoints().isTimeLeft()) {
                members = admin.members();
            }
            return members.leader();
        } catch (KvClientException e) {
            return Optional.empty();
        }
    }
}
