package io.quorate.simulation;

import io.quorate.cli.Subcommand;
import io.quorate.simulation.compare.CompareCommand;

/** Adds the command {@code quorate compare}. */
public final class CompareSubcommand implements Subcommand {
    @Override
    public Object command() {
        return new CompareCommand();
    }
}
