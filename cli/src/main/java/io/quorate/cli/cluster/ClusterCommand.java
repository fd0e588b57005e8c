package io.quorate.cli.cluster;

import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.Uses;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code quorate cluster}. */
@Uses({Uses.CONNECTION, Uses.JSON})
abstract class ClusterCommand extends BaseCommand {
    @ParentCommand private ClusterCommandGroup group = new ClusterCommandGroup();

    final GivenOptions given() {
        return GivenOptions.of(spec);
    }

    final Endpoints endpoints() {
        return group.endpoints();
    }
}
