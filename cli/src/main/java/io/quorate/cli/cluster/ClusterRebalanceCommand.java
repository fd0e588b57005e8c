package io.quorate.cli.cluster;

import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.namespace.MoveOptions;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code quorate cluster rebalance}. */
@Command(
        name = "rebalance",
        description = {
            "Moves replicas of namespaces, while they serve, until they are spread over the zones and each node has about its share.",
            "It shows its plan, asks, and follows the moves. The nodes carry them out by themselves, so it may be interrupted and repeated."
        },
        footer = {
            "  quorate cluster rebalance --dry-run",
            "  quorate cluster rebalance",
            "  quorate cluster rebalance --yes --json"
        })
final class ClusterRebalanceCommand extends ClusterCommand implements Endpoints.WholeCluster {

    @Mixin
    private MoveOptions moves = new MoveOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        return moves.run(this, endpoints(), PlanMovesRequest.getDefaultInstance(), "");
    }
}
