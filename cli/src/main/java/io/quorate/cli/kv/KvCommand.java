package io.quorate.cli.kv;

import java.util.concurrent.Callable;
import picocli.CommandLine.ParentCommand;

/** A subcommand of {@code quorate kv}. It connects and prints through {@link #kv}. */
abstract class KvCommand implements Callable<Integer> {
    /** Set by picocli. */
    @ParentCommand KvCommandGroup kv = new KvCommandGroup();
}
