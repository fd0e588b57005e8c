package io.quorate.cli.kv;

import io.quorate.cli.command.Amount;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvClient;
import io.quorate.server.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv import}. */
@Command(
        name = "import",
        description = {
            "Writes the entries of a file that 'quorate kv export' has written.",
            "Other keys stay as they are, and missing column families are created. "
                    + "After an error, the lines before the reported one may have been imported: "
                    + "correct the line, and repeat the import."
        },
        footer = {
            "  quorate kv import all.jsonl",
            "  gunzip < users.jsonl.gz | quorate kv import --stdin"
        })
final class ImportCommand extends KvCommand {

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The file to import.")
    private @Nullable Path file;

    @Option(names = "--stdin", description = "Reads standard input in place of a file.")
    private boolean stdin;

    private long lines;

    @Override
    public Integer call() throws IOException {
        kv.requireNoTransaction("an import");
        if (stdin == (file != null)) {
            throw new UsageException("name a file, or --stdin for standard input");
        }
        if (file == null) {
            return done(read(kv.input(), "standard input", () -> lines, ProgressLine.UNKNOWN));
        }
        try (FileChannel from = FileChannel.open(file)) {
            LongSupplier position = () -> position(from);
            return done(
                    read(Channels.newInputStream(from), file.toString(), position, from.size()));
        }
    }

    private static long position(FileChannel from) {
        try {
            return from.position();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Imports all lines, and returns the number of entries.
     *
     * @param position the progress so far, in the same unit as the total {@code all}
     */
    private long read(InputStream in, String name, LongSupplier position, long all) {
        String unit = all == ProgressLine.UNKNOWN ? "lines" : "bytes";
        ProgressLine progress = new ProgressLine(kv.err(), unit);
        Runnable onEntry = () -> progress.update(position.getAsLong(), all, "");
        long count = kv.writeInParts(client -> write(client, in, name, onEntry));
        progress.end(position.getAsLong(), all);
        if (count == 0) {
            throw new UsageException(name + " has no entries: did the export fail?");
        }
        return count;
    }

    private long write(KvClient client, InputStream in, String name, Runnable onEntry) {
        try (BatchWriter writer = new BatchWriter(client)) {
            TextLines text = TextLines.of(in);
            for (String line = next(text); line != null; line = next(text)) {
                if (!line.isBlank()) {
                    writer.add(EntryLine.parse(line));
                    onEntry.run();
                }
            }
            return writer.end();
        } catch (UsageException e) {
            throw new UsageException(name + ":" + lines + ": " + e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException(CommandRunner.message(e), e);
        }
    }

    private @Nullable String next(TextLines text) throws IOException {
        lines++;
        String line = text.next();
        if (line == null) {
            lines--;
        }
        return line;
    }

    private int done(long count) {
        kv.printDone(new Json().put("entries", count), Amount.of(count, "entries"));
        return ExitCode.DONE;
    }
}
