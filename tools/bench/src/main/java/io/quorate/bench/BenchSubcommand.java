package io.quorate.bench;

import io.quorate.cli.Subcommand;

/**
 * Adds {@code bench} to the {@code quorate} command. Internal.
 *
 * @hidden
 */
public final class BenchSubcommand implements Subcommand {

    @Override
    public Object command() {
        return new BenchCommand();
    }
}
