package io.quorate.cli.kv;

import io.quorate.cli.command.Uses;
import io.quorate.kv.RangeQuery;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv range}. */
@Command(
        name = "range",
        description = "Shows the entries from BEGIN (included) to END (excluded).",
        footer = {"  quorate kv range a z --limit 10 --reverse", "  quorate kv range --limit 0 --json"})
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class RangeCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "BEGIN", arity = "0..1")
    private String begin = "";

    @Parameters(index = "1", paramLabel = "END", arity = "0..1")
    private String end = "";

    @Mixin
    private LimitOption limit = new LimitOption();

    @Mixin
    private SnapshotVersionOption version = new SnapshotVersionOption();

    @Option(names = "--reverse", description = "In descending order of keys.")
    private boolean reverse;

    @Override
    public Integer call() {
        return EntryPrinter.run(
                kv,
                version,
                () -> new RangeQuery(
                        kv.columnFamily(),
                        kv.bytes(begin),
                        end.isEmpty() ? Optional.empty() : Optional.of(kv.bytes(end)),
                        limit.get(),
                        reverse,
                        false));
    }
}
