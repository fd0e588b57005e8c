package io.quorate.cli.kv;

import io.quorate.cli.command.Uses;
import io.quorate.kv.RangeQuery;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code quorate kv list}. */
@Command(
        name = "list",
        description = "Shows the keys that start with a prefix, all if none is given.",
        footer = "  quorate kv list user- --limit 10")
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class ListCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "PREFIX", arity = "0..1")
    private String prefix = "";

    @Mixin
    private LimitOption limit = new LimitOption();

    @Mixin
    private SnapshotVersionOption version = new SnapshotVersionOption();

    @Override
    public Integer call() {
        return EntryPrinter.run(kv, version, () -> RangeQuery.prefix(kv.columnFamily(), kv.bytes(prefix), limit.get()));
    }
}
