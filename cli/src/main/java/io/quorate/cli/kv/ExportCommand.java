package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.Uses;
import io.quorate.kv.KvEntry;
import io.quorate.kv.KvStore;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvScan;
import io.quorate.kv.program.DeadlineQueries;
import io.quorate.runtime.backup.StagedFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
                    + " Keys keep their deadlines. Empty column families and the tables of programs, such as the keys of Redis clients, are left out with a warning; a backup has them."
        },
        footer = {"  quorate kv export all.jsonl", "  quorate kv export --prefix user- | gzip > users.jsonl.gz"})
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class ExportCommand extends KvSubcommand {

    /** How many entries are written between two checks for a closed output. */
    private static final int CHECKED_ENTRIES = 1_000;

    private static final String REDIS_PROGRAM = "resp";

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The new file (default: standard output).")
    private @Nullable Path file;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only keys with this prefix.")
    private String prefix = "";

    @Mixin
    private SnapshotVersionOption version = new SnapshotVersionOption();

    private final List<String> warnings = new ArrayList<>();
    private long count;
    private long uncertain;

    @Override
    public Integer call() throws IOException {
        OptionalLong at = version.get();
        kv.warnInTransaction("an export");
        ProgressLine progress = new ProgressLine(kv.err(), "entries");
        if (file == null) {
            kv.readInParts(client -> write(client, at, kv.out(), progress));
        } else {
            writeTo(file, at, progress);
        }
        progress.end(count, ProgressLine.UNKNOWN);
        warnings.forEach(kv::warn);
        if (file != null) {
            kv.printDone(new Json().put("entries", count).put("warnings", warnings), Amount.of(count, "entries"));
        }
        return ExitCode.DONE;
    }

    private void writeTo(Path file, OptionalLong at, ProgressLine progress) throws IOException {
        try (StagedFile staged = StagedFile.ofCommand(file)) {
            PrintWriter out = new PrintWriter(staged.out(), false, StandardCharsets.UTF_8);
            kv.readInParts(client -> write(client, at, out, progress));
            staged.publish();
        }
    }

    private long write(KvClient client, OptionalLong at, PrintWriter out, ProgressLine progress) {
        List<String> families = kv.chosenFamily()
                .map(List::of)
                .orElseGet(() -> client.columnFamilies(ReadMode.LINEARIZABLE).join());
        if (kv.chosenFamily().isEmpty()) {
            warnOfPrograms(client);
        }
        ExportDeadlines deadlines = ExportDeadlines.read(client, families, kv.bytes(prefix), at);
        for (String family : families) {
            long before = count;
            write(client, family, deadlines, out, progress);
            if (count == before && isOfEverything() && !family.equals(KvStore.DEFAULT_COLUMN_FAMILY)) {
                warnings.add("column family '" + family + "' is left out, since it is empty");
            }
        }
        if (uncertain > 0) {
            warnings.add("old deadlines are not kept: %s written after version %s got the present deadline, or none"
                    .formatted(Amount.of(uncertain, "keys"), deadlines.version()));
        }
        requireOutput(out);
        return count;
    }

    private void write(
            KvClient client, String family, ExportDeadlines deadlines, PrintWriter out, ProgressLine progress) {
        RangeQuery query = EntryPrinter.withPrefix(family, kv.bytes(prefix));
        OptionalLong at = OptionalLong.of(deadlines.version());
        try (KvScan scan = client.scan(query, at, ReadMode.LINEARIZABLE)) {
            for (KvEntry entry : scan) {
                Optional<Instant> deadline = deadlines.of(family, entry.key());
                out.print(new EntryLine(family, entry.key(), entry.value(), deadline).json(kv.isHex()));
                out.print('\n');
                uncertain += deadlines.isUncertain(family, entry.key()) ? 1 : 0;
                count++;
                if (count % CHECKED_ENTRIES == 0) {
                    requireOutput(out);
                    progress.update(count, ProgressLine.UNKNOWN, "");
                }
            }
        }
    }

    private boolean isOfEverything() {
        return kv.chosenFamily().isEmpty() && prefix.isEmpty();
    }

    /** Adds a warning for each program (a function that every replica runs) whose tables the export omits. */
    private void warnOfPrograms(KvClient client) {
        Bytes names = client.query(DeadlineQueries.programsWithTables(), ReadMode.LINEARIZABLE)
                .join();
        for (String name : names.toUtf8().lines().toList()) {
            warnings.add(leftOut(name) + "; 'quorate cluster backup' saves everything");
        }
    }

    private static String leftOut(String program) {
        return program.equals(REDIS_PROGRAM)
                ? "the keys of Redis clients are left out"
                : "the tables of program '" + program + "' are left out";
    }

    /** Flushes the output, and aborts the export if it cannot be written. */
    private void requireOutput(PrintWriter out) {
        if (out.equals(kv.out())) {
            kv.requireOutput();
        } else if (out.checkError()) {
            throw new UncheckedIOException(new IOException(file + " cannot be written: is its disk full?"));
        }
    }
}
