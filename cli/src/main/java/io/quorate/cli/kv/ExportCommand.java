package io.quorate.cli.kv;

import io.quorate.api.ReadMode;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.tls.OwnerFiles;
import io.quorate.kv.KvEntry;
import io.quorate.kv.RangeQuery;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvScan;
import io.quorate.server.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code quorate kv export}. */
@Command(
        name = "export",
        description = {
            "Writes keys and values as text, a JSON object on each line, for 'quorate kv import'"
                    + " and other programs.",
            "All are as of one version. Without --cf, those of every column family. Deadlines and the tables of programs are left out; a backup has them."
        },
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate kv export all.jsonl",
            "  quorate kv export --prefix user- | gzip > users.jsonl.gz"
        })
final class ExportCommand implements Callable<Integer> {

    /** The number of entries between two checks whether the output still has a reader. */
    private static final int CHECKED_ENTRIES = 1_000;

    @ParentCommand private KvCommandGroup kv = new KvCommandGroup();

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "The new file (default: standard output).")
    private @Nullable Path file;

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only keys that start so.")
    private String prefix = "";

    @Mixin private SnapshotVersion version = new SnapshotVersion();

    private long count;

    @Override
    public Integer call() throws IOException {
        OptionalLong at = version.get();
        ProgressLine progress = new ProgressLine(kv.err(), "entries");
        if (file == null) {
            kv.ask(client -> write(client, at, kv.out(), progress));
        } else {
            writeTo(file, at, progress);
        }
        progress.end(count, ProgressLine.UNKNOWN);
        if (file != null) {
            kv.printDone(new Json().put("entries", count), Amount.of(count, "entries"));
        }
        return ExitCode.DONE;
    }

    /**
     * The file gets its name when it is complete, since a partial export would look like a whole
     * one.
     */
    private void writeTo(Path whole, OptionalLong at, ProgressLine progress) throws IOException {
        if (Files.exists(whole)) {
            throw new FileAlreadyExistsException(whole.toString());
        }
        Path part = whole.resolveSibling(whole.getFileName() + "." + UUID.randomUUID() + ".part");
        OwnerFiles.create(part);
        part.toFile().deleteOnExit();
        try {
            try (Writer to = Files.newBufferedWriter(part);
                    PrintWriter out = new PrintWriter(to)) {
                kv.ask(client -> write(client, at, out, progress));
                if (out.checkError()) {
                    throw new IOException(whole + " cannot be written: is its disk full?");
                }
            }
            Files.move(part, whole);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private long write(KvClient client, OptionalLong at, PrintWriter out, ProgressLine progress) {
        long read = at.orElseGet(() -> client.readVersion(ReadMode.LINEARIZABLE).join());
        List<String> families =
                kv.isFamilyGiven()
                        ? List.of(kv.columnFamily())
                        : client.columnFamilies(ReadMode.LINEARIZABLE).join();
        for (String family : families) {
            RangeQuery query =
                    new RangeQuery(
                            family,
                            kv.bytes(prefix),
                            RangeQuery.afterPrefix(kv.bytes(prefix)),
                            Integer.MAX_VALUE,
                            false,
                            false);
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

    private void requireOutput(PrintWriter out) {
        if (out.equals(kv.out())) {
            kv.requireOutput();
        } else if (out.checkError()) {
            throw new UncheckedIOException(
                    new IOException(file + " cannot be written: is its disk full?"));
        }
    }
}
