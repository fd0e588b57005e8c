package io.quorate.cli.kv;

import io.quorate.kv.KvOperation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate kv create-cf}. */
@Command(name = "create-cf", description = "Creates a column family.", footer = "  quorate kv create-cf users")
final class CreateColumnFamilyCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "NAME")
    private String name = "";

    @Override
    public Integer call() {
        return SingleWrite.run(kv, new KvOperation.CreateColumnFamily(name));
    }
}
