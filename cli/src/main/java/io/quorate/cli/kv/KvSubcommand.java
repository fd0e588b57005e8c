package io.quorate.cli.kv;

import io.quorate.cli.command.Uses;
import java.util.concurrent.Callable;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code quorate kv}. It connects and prints through {@link #kv}. */
@Uses({Uses.CONNECTION, Uses.JSON})
abstract class KvSubcommand implements Callable<Integer> {

    static final String FAMILY = "--cf";
    static final String HEX = "--hex";

    /** The parent command, which picocli sets. */
    @ParentCommand
    KvCommandGroup kv = new KvCommandGroup();
}
