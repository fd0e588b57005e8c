package io.quorate.cli.cluster;

import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.Endpoints;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code quorate cluster}. */
abstract class ClusterCommand extends BaseCommand {
    @ParentCommand private ClusterCommandGroup group = new ClusterCommandGroup();

    final Endpoints endpoints() {
        return group.endpoints();
    }
}
