package io.quorate.cli.cluster;

import io.quorate.admin.v1.PlanMovesRequest;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.namespace.MoveOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster drain}. */
@Command(
        name = "drain",
        description = {
            "Moves all replicas of namespaces off a node, which may be down, and rebalances the others.",
            "The node gets no replicas until --undo. It stays a member, and serves clients."
        },
        footer = {
            "  quorate cluster drain 2 --dry-run",
            "  quorate cluster drain 2 --yes",
            "  quorate cluster drain 2 --undo"
        })
final class ClusterDrainCommand extends ClusterCommand implements Endpoints.WholeCluster {

    @Parameters(paramLabel = "NODE", arity = "1..*", description = "The numbers of the nodes.")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--undo", description = "Lets the node have replicas again, and rebalances.")
    private boolean undo;

    @Mixin
    private MoveOptions moves = new MoveOptions();

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Integer> ids =
                nodes.stream().map(node -> OptionValues.node(node).value()).toList();
        PlanMovesRequest.Builder request = PlanMovesRequest.newBuilder();
        return undo
                ? moves.run(this, endpoints(), request.addAllUndrain(ids).build(), "")
                : moves.run(
                        this,
                        endpoints(),
                        request.addAllDrain(ids).build(),
                        endpoints().offer("quorate cluster remove " + ids.get(0)));
    }
}
