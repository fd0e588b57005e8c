package io.quorate.cli.cluster;

import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.Uses;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code quorate cluster}. */
@Uses({Uses.CONNECTION, Uses.JSON})
abstract class ClusterCommand extends BaseCommand {
    @ParentCommand
    private ClusterCommandGroup group = new ClusterCommandGroup();

    final GivenOptions given() {
        return GivenOptions.of(spec);
    }

    final Endpoints endpoints() {
        return group.endpoints();
    }

    /** The status of the node at an endpoint. */
    record Answer(String endpoint, StatusReply status) {}

    /** Asks all endpoints for their status at once, and returns the first answer. */
    final Optional<Answer> firstAnswer() {
        KvClientConfig config = endpoints().config();
        List<KvClient> clients = new ArrayList<>();
        CompletableFuture<Optional<Answer>> first = new CompletableFuture<>();
        try {
            List<CompletableFuture<?>> calls = new ArrayList<>();
            for (String endpoint : config.endpoints()) {
                KvClient client = Endpoints.create(config.onlyAt(endpoint));
                clients.add(client);
                calls.add(client.status(false)
                        .thenAccept(status -> first.complete(Optional.of(new Answer(endpoint, status)))));
            }
            CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new))
                    .whenComplete((all, failure) -> first.complete(Optional.empty()));
            return first.join();
        } finally {
            clients.forEach(KvClient::close);
        }
    }
}
