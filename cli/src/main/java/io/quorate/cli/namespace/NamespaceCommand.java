package io.quorate.cli.namespace;

import io.quorate.admin.v1.NamespaceOverview;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.Uses;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code quorate namespace}. */
@Uses({Uses.CONNECTION, Uses.JSON})
abstract class NamespaceCommand extends BaseCommand implements Endpoints.WholeCluster {

    @ParentCommand
    private NamespaceCommandGroup group = new NamespaceCommandGroup();

    final Endpoints endpoints() {
        return group.endpoints();
    }

    final NamespaceClient connect() {
        return new NamespaceClient(endpoints(), err());
    }

    /** Prints all about a namespace. */
    final void describe(NamespaceOverview overview, NamespaceStatus namespace) {
        NamespaceText text = new NamespaceText(overview, namespace);
        report(text.json(), () -> text.print(out()));
    }
}
