package io.quorate.cli.cluster;

import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.Subcommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate cluster}: the options that its commands have in common. */
@Command(
        name = "cluster",
        description = {
            "Inspects and administers a running cluster: key-value servers, or the group of an"
                    + " application, through the admin port of any replica.",
            "Servers allow changes only if their config does: see 'quorate" + " config keys server.admin'."
        },
        footer = {
            "  quorate cluster status",
            "  quorate cluster members --endpoints localhost:50051,localhost:50052",
            "  quorate cluster add 4 --address localhost:7382 --client-address localhost:50054",
            "  quorate cluster members --endpoints localhost:7200 --group 7",
            "  quorate cluster promote 4",
            "  quorate cluster move 2 --address db2.example:7379",
            "  quorate cluster remove 1",
            "  quorate cluster replace 3",
            "  quorate cluster resize 5",
            "  quorate cluster rebalance",
            "  quorate cluster drain 2",
            "  quorate cluster transfer-leader 2",
            "  quorate cluster switch-engine paxos",
            "  quorate cluster snapshot",
            "  quorate cluster digest --json",
            "  quorate cluster explain",
            "  quorate cluster backup monday.backup",
            "  quorate cluster restore monday.backup --config new.toml --node 1"
        })
public final class ClusterCommandGroup extends JsonCommand implements Subcommands.Group {

    @Mixin
    private Endpoints endpoints = new Endpoints();

    @Override
    public Subcommands subcommands() {
        return new Subcommands()
                .with("status", ClusterStatusCommand.class)
                .with("members", ClusterMembersCommand.class)
                .with("add", ClusterAddCommand.class)
                .with("promote", ClusterPromoteCommand.class)
                .with("demote", ClusterDemoteCommand.class)
                .with("move", ClusterMoveCommand.class)
                .with("remove", ClusterRemoveCommand.class)
                .with("replace", ClusterReplaceCommand.class)
                .with("reject", ClusterRejectCommand.class)
                .with("resize", ClusterResizeCommand.class)
                .with("rebalance", ClusterRebalanceCommand.class)
                .with("drain", ClusterDrainCommand.class)
                .with("may-stop", ClusterMayStopCommand.class)
                .with("transfer-leader", ClusterTransferCommand.class)
                .with("switch-engine", ClusterSwitchEngineCommand.class)
                .with("snapshot", ClusterSnapshotCommand.class)
                .with("digest", ClusterDigestCommand.class)
                .with("explain", ClusterExplainCommand.class)
                .with("found", ClusterFoundCommand.class)
                .with("backup", ClusterBackupCommand.class)
                .with("restore", ClusterRestoreCommand.class)
                .with("salvage", ClusterSalvageCommand.class)
                .with("recover", ClusterRecoverCommand.class);
    }

    @Override
    public Integer call() {
        throw CommandRunner.noCommandNamed(spec);
    }

    Endpoints endpoints() {
        return endpoints;
    }
}
