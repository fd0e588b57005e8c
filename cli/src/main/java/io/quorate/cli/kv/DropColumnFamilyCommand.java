package io.quorate.cli.kv;

import io.quorate.kv.KvOperation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate kv drop-cf}. */
@Command(
        name = "drop-cf",
        description = "Removes a column family with all its keys.",
        footer = "  quorate kv drop-cf users")
final class DropColumnFamilyCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "NAME")
    private String name = "";

    @Override
    public Integer call() {
        return SingleWrite.run(kv, new KvOperation.DropColumnFamily(name));
    }
}
