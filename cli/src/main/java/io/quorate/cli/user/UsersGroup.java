package io.quorate.cli.user;

import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.JsonCommand;
import io.quorate.cli.command.Subcommands;
import picocli.CommandLine.Mixin;

/** The options that the commands about users have in common. */
abstract class UsersGroup extends JsonCommand implements Subcommands.Group {

    @Mixin
    private Endpoints endpoints = new Endpoints();

    @Override
    public final Integer call() {
        throw CommandRunner.noCommandNamed(spec);
    }

    final Endpoints endpoints() {
        return endpoints;
    }
}
