package io.quorate.cli.kv;

import io.quorate.cli.command.Uses;
import io.quorate.kv.KvOperation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate kv delete}. */
@Command(
        name = "delete",
        description = "Removes a key, whether or not it exists.",
        footer = "  quorate kv delete greeting")
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class DeleteCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "KEY")
    private String key = "";

    @Override
    public Integer call() {
        return SingleWrite.run(kv, new KvOperation.Delete(kv.columnFamily(), kv.bytes(key)));
    }
}
