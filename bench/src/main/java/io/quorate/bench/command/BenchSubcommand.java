package io.quorate.bench.command;

/** Adds {@code quorate bench}. */
public final class BenchSubcommand implements io.quorate.cli.Subcommand {
    @Override
    public Object command() {
        return new BenchCommand();
    }
}
