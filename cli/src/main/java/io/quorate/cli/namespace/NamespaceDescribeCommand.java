package io.quorate.cli.namespace;

import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.cli.command.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate namespace describe}. */
@Command(
        name = "describe",
        description = "Shows a namespace: its engine, size, replicas and addresses.",
        footer = {"  quorate namespace describe shop", "  quorate namespace describe shop --json"})
final class NamespaceDescribeCommand extends NamespaceCommand {

    @Parameters(paramLabel = "NAME", description = "The namespace.")
    private String name = "";

    @Override
    public Integer call() {
        try (NamespaceClient client = connect()) {
            NamespaceOverview overview = client.anyOverview();
            describe(overview, NamespaceClient.find(overview, name));
        }
        return ExitCode.DONE;
    }
}
