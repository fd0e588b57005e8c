package io.quorate.cli.kv;

import com.google.common.io.CountingInputStream;
import io.quorate.admin.json.Json;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.kv.client.KvClient;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv import}. */
@Command(
        name = "import",
        description = {
            "Writes the entries of a file that 'quorate kv export' has written.",
            "With --cf, all go into that column family; they must then come from a single one. Keys keep their deadlines, and those that have expired are left out.",
            "Other keys stay as they are, and missing column families are created. "
                    + "After an error, the lines before the reported one may have been imported: "
                    + "correct the line, and repeat the import."
        },
        footer = {
            "  quorate kv import all.jsonl",
            "  quorate kv import users.jsonl --cf staging",
            "  gunzip < users.jsonl.gz | quorate kv import --stdin"
        })
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY})
final class ImportCommand extends KvSubcommand {

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The file to import.")
    private @Nullable Path file;

    @Option(names = "--stdin", description = "Reads standard input in place of a file.")
    private boolean stdin;

    @Override
    public Integer call() throws IOException {
        kv.requireNoTransaction("an import");
        if (stdin == (file != null)) {
            throw new UsageException("name a file, or --stdin for standard input");
        }
        if (file == null) {
            return read(kv.input(), "standard input", ProgressLine.UNKNOWN);
        }
        boolean isRegular = Files.isRegularFile(file);
        if (isRegular && kv.chosenFamily().isPresent()) {
            // All entries go into one column family, so a file with entries of two is refused.
            // Check the whole file first, so that this happens before anything is written.
            try (InputStream in = new FileInputStream(file.toFile())) {
                new EntryFile(file.toString(), kv.chosenFamily()).read(in, entry -> {});
            }
        }
        if (Files.notExists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        // Files.newInputStream cannot be used here, since it fails on a pipe.
        try (InputStream in = new FileInputStream(file.toFile())) {
            return read(in, file.toString(), isRegular ? Files.size(file) : ProgressLine.UNKNOWN);
        }
    }

    private int read(InputStream in, String name, long size) {
        EntryFile entries = new EntryFile(name, kv.chosenFamily());
        BatchWriter.Counts counts = kv.writeInParts(client -> write(client, entries, in, size));
        entries.warnings().forEach(kv::warn);
        if (counts.expired() > 0) {
            kv.warn("left out, since already expired: " + Amount.of(counts.expired(), "entries"));
        }
        kv.printDone(
                new Json().put("entries", counts.written()).put("expired", counts.expired()),
                Amount.of(counts.written(), "entries"));
        return ExitCode.DONE;
    }

    private BatchWriter.Counts write(KvClient client, EntryFile entries, InputStream in, long size) {
        ProgressLine progress = new ProgressLine(kv.err(), "bytes");
        CountingInputStream counted = new CountingInputStream(in);
        try (BatchWriter writer = new BatchWriter(client)) {
            entries.read(counted, entry -> {
                writer.add(entry);
                progress.update(counted.getCount(), size, "");
            });
            BatchWriter.Counts counts = writer.end();
            progress.end(counted.getCount(), size);
            return counts;
        }
    }
}
