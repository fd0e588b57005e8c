package io.quorate.cli.namespace;

import io.quorate.admin.json.Json;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Confirmation;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Warning;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate namespace delete}. */
@Command(
        name = "delete",
        description = {
            "Deletes a namespace for good, with all its keys and users.",
            "A majority of its replicas must confirm that. A node that is down deletes its replica when it returns."
        },
        footer = {"  quorate namespace delete shop", "  quorate namespace delete shop --yes --json"})
final class NamespaceDeleteCommand extends NamespaceCommand {

    @Parameters(paramLabel = "NAME", description = "The namespace.")
    private String name = "";

    @Option(names = "--yes", description = "Deletes it without asking.")
    private boolean yes;

    @Option(
            names = "--force",
            description =
                    "Deletes it even if its replicas cannot confirm that. Those that run out of reach may go on acknowledging writes and granting locks, which are lost. They keep their files.")
    private boolean force;

    @Mixin
    private WaitOptions wait = new WaitOptions(120);

    @Override
    public Integer call() throws IOException, InterruptedException {
        Optional<Duration> timeout = wait.timeout();
        try (NamespaceClient client = connect()) {
            NamespaceStatus namespace = NamespaceClient.find(client.overview(), name);
            Namespace entry = namespace.getEntry();
            if (force) {
                Warning.print(
                        err(),
                        "replicas of "
                                + name
                                + " that run out of reach may go on acknowledging writes and granting locks, which are lost");
            }
            if (!yes) {
                err().printf(
                                "This deletes namespace %s for good: its users, and %s of keys and values on %s.%n",
                                name, Amount.ofBytes(namespace.getBytes()), NamespaceText.nodes(entry.getNodesList()));
                Confirmation.require(err());
            }
            if (force) {
                client.calls().forceDelete(entry);
            } else {
                client.calls().delete(entry);
            }
            if (timeout.isPresent()) {
                client.await(
                        timeout.get(),
                        overview -> pending(overview, entry),
                        "the namespace is deleted, and the nodes go on by themselves");
            }
        }
        report(new Json().put("deleted", name), "deleted namespace " + name);
        return ExitCode.DONE;
    }

    private static List<String> pending(NamespaceOverview overview, Namespace deleted) {
        return overview.getNodesList().stream()
                .filter(node -> node.getUp() && node.containsReplicas(deleted.getGroup()))
                .map(node -> ("node "
                                + node.getNode()
                                + " still has its files. "
                                + node.getReplicasOrThrow(deleted.getGroup()).getProblem())
                        .strip())
                .toList();
    }
}
