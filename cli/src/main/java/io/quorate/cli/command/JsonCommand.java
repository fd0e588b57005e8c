package io.quorate.cli.command;

import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** A command with the option {@code --json}, which its subcommands inherit. */
public abstract class JsonCommand extends BaseCommand {
    /** Read through {@link #json()}. */
    @Option(names = "--json", scope = ScopeType.INHERIT, description = "Prints one JSON object.")
    boolean json;
}
