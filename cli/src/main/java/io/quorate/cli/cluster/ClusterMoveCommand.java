package io.quorate.cli.cluster;

import io.quorate.api.NodeId;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.ClusterMembers;
import io.quorate.kv.client.KvAdmin;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code quorate cluster move}. */
@Command(
        name = "move",
        description = {
            "Changes the addresses of a member. It keeps its number and data.",
            "Change the nodes' own lists of members too: they read them when they start."
        },
        footer = {
            "  quorate cluster move 2 --address db2.example:7379",
            "  quorate cluster move 2 --client-address db2.example:50051"
        })
final class ClusterMoveCommand extends MemberChangeCommand {

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "Its new address for traffic between nodes (default: unchanged).")
    private @Nullable String address;

    @Option(
            names = "--client-address",
            paramLabel = "HOST:PORT",
            description = "Its new address for clients (default: unchanged).")
    private @Nullable String clientAddress;

    @Override
    void validate() {
        if (address == null && clientAddress == null) {
            throw new UsageException("name its new --address, its new --client-address, or both");
        }
        requireEndpoint(clientAddress == null ? "" : clientAddress);
    }

    @Override
    Result change(KvAdmin admin, NodeId node, OptionalLong ifVersion) {
        ClusterMembers members =
                admin.move(node, Optional.ofNullable(address), Optional.ofNullable(clientAddress), ifVersion);
        return new Result("has moved", members);
    }
}
