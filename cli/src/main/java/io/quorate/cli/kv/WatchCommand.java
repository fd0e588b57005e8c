package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.cli.command.EndedByShutdown;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.StandardOutput;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.kv.KvChange;
import io.quorate.kv.client.KvWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv watch}. */
@Command(
        name = "watch",
        description = {
            "Shows what is written to keys that start with a prefix, all if none is given, until" + " Ctrl-C.",
            "Shows each change once and in order, even when nodes fail; exit code 1 if some"
                    + " changes are no longer kept."
        },
        footer = "  quorate kv watch user- --from 1 --json")
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class WatchCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "PREFIX", arity = "0..1")
    private String prefix = "";

    @Option(
            names = "--from",
            paramLabel = "VERSION",
            description = "The first version to show (default: the next one).")
    private @Nullable Long from;

    @Option(names = "--limit", paramLabel = "N", description = "Exits after N changes.")
    private @Nullable Long limit;

    @Override
    public Integer call() {
        if (limit != null && limit < 1) {
            throw new UsageException("--limit " + limit + " is less than 1");
        }
        kv.warnInTransaction("a watch");
        long changesMax = limit == null ? Long.MAX_VALUE : limit;
        Bytes start = kv.bytes(prefix);
        return kv.request(client -> {
            try (KvWatch watch = from == null
                    ? client.watch(kv.columnFamily(), start).join()
                    : client.watch(kv.columnFamily(), start, from)) {
                return show(watch, changesMax);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private int show(KvWatch watch, long changesMax) throws IOException {
        ClosedPipeWatcher reader = ClosedPipeWatcher.of(() -> StandardOutput.isRead(kv.out()));
        try {
            return EndedByShutdown.run(() -> {
                for (long shown = 0; shown < changesMax && !kv.out().checkError(); shown++) {
                    kv.print(line(watch.next()));
                }
                return ExitCode.DONE;
            });
        } catch (InterruptedException e) {
            return ExitCode.DONE;
        } finally {
            reader.close();
        }
    }

    private Object line(KvChange change) {
        if (kv.json()) {
            Json object = kv.put(new Json().put("version", change.version()), "key", change.key());
            object.put("deleted", change.value().isEmpty());
            return change.value()
                    .map(value -> kv.put(object, "value", value))
                    .orElseGet(() -> object.put("value", null));
        }
        String key = kv.shown(change.key());
        return change.version()
                + "\t"
                + change.value()
                        .map(value -> "put\t" + key + "\t" + kv.shown(value))
                        .orElse("delete\t" + key);
    }
}
