package io.quorate.cli.migrate;

import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.Subcommands;
import io.quorate.kv.migration.MigrationProvider;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code quorate migrate}: one command for each {@link MigrationProvider}. */
@Command(
        name = "migrate",
        description = {
            "Copies the data of another system into a cluster.",
            "The connection options select the cluster; those that begin with --from, the source."
        })
public final class MigrateCommandGroup extends JsonCommand implements Subcommands.Group {

    @Mixin
    private Endpoints endpoints = new Endpoints();

    @Spec
    void addExamples(CommandSpec command) {
        command.usageMessage()
                .footer(MigrationProvider.all().all().stream()
                        .flatMap(provider -> MigrateCommand.examples(provider).limit(1))
                        .toArray(String[]::new));
    }

    @Override
    public Subcommands subcommands() {
        Subcommands commands = new Subcommands();
        for (MigrationProvider provider : MigrationProvider.all().all()) {
            commands.withInstance(provider.name(), new MigrateCommand(provider, endpoints));
        }
        return commands;
    }

    @Override
    public Integer call() {
        throw CommandRunner.noCommandNamed(spec);
    }
}
