package io.quorate.cli.kv;

import io.quorate.api.ReadMode;
import io.quorate.cli.backup.StagedFile;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ProgressLine;
import io.quorate.kv.KvEntry;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvScan;
import io.quorate.server.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv export}. */
@Command(
        name = "export",
        description = {
            "Writes keys and values as text, a JSON object on each line, for 'quorate kv import'"
                    + " and other programs.",
            "All are read at one version. Without --cf, it exports every column family."
                    + " Deadlines and the tables of programs are left out; a backup has them."
        },
        footer = {
            "  quorate kv export all.jsonl",
            "  quorate kv export --prefix user- | gzip > users.jsonl.gz"
        })
final class ExportCommand extends KvCommand {

    /** How many entries are written between two checks for a closed output. */
    private static final int CHECKED_ENTRIES = 1_000;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The new file (default: standard output).")
    private @Nullable Path file;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only keys with this prefix.")
    private String prefix = "";

    @Mixin private SnapshotVersionOption version = new SnapshotVersionOption();

    private long count;

    @Override
    public Integer call() throws IOException {
        OptionalLong at = version.get();
        ProgressLine progress = new ProgressLine(kv.err(), "entries");
        if (file == null) {
            kv.request(client -> write(client, at, kv.out(), progress));
        } else {
            writeTo(file, at, progress);
        }
        progress.end(count, ProgressLine.UNKNOWN);
        if (file != null) {
            kv.printDone(new Json().put("entries", count), Amount.of(count, "entries"));
        }
        return ExitCode.DONE;
    }

    private void writeTo(Path file, OptionalLong at, ProgressLine progress) throws IOException {
        try (StagedFile staged = new StagedFile(file)) {
            PrintWriter out = new PrintWriter(staged.out(), false, StandardCharsets.UTF_8);
            kv.request(client -> write(client, at, out, progress));
            staged.publish();
        }
    }

    private long write(KvClient client, OptionalLong at, PrintWriter out, ProgressLine progress) {
        long read = at.orElseGet(() -> client.readVersion(ReadMode.LINEARIZABLE).join());
        List<String> families =
                kv.isFamilyGiven()
                        ? List.of(kv.columnFamily())
                        : client.columnFamilies(ReadMode.LINEARIZABLE).join();
        for (String family : families) {
            RangeQuery query = EntryPrinter.withPrefix(family, kv.bytes(prefix));
            try (KvScan scan = client.scan(query, OptionalLong.of(read), ReadMode.LINEARIZABLE)) {
                for (KvEntry entry : scan) {
                    out.print(new EntryLine(family, entry.key(), entry.value()));
                    out.print('\n');
                    count++;
                    if (count % CHECKED_ENTRIES == 0) {
                        requireOutput(out);
                        progress.update(count, ProgressLine.UNKNOWN, "");
                    }
                }
            }
        }
        requireOutput(out);
        return count;
    }

    /** Flushes the output, and aborts the export if it cannot be written. */
    private void requireOutput(PrintWriter out) {
        if (out.equals(kv.out())) {
            kv.requireOutput();
        } else if (out.checkError()) {
            throw new UncheckedIOException(
                    new IOException(file + " cannot be written: is its disk full?"));
        }
    }
}
