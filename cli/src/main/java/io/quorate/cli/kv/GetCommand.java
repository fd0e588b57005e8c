package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.kv.client.KvClient;
import io.quorate.kv.client.KvTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv get}. */
@Command(
        name = "get",
        description = {
            "Shows the value of a key; exit code 1 if it does not exist.",
            "Several keys, or those that start with a prefix, are shown with their values, a line"
                    + " each, as of one version."
        },
        footer = {"  quorate kv get greeting --json", "  quorate kv get alice bob", "  quorate kv get --prefix user-"})
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class GetCommand extends KvSubcommand {

    @Parameters(paramLabel = "KEY", arity = "1..*")
    private List<String> keys = new ArrayList<>();

    @Option(names = "--prefix", description = "Shows all keys that start with KEY.")
    private boolean prefix;

    @Mixin
    private SnapshotVersionOption version = new SnapshotVersionOption();

    @Override
    public Integer call() {
        if (prefix && keys.size() > 1) {
            throw new UsageException("--prefix takes one key");
        }
        String first = keys.get(0);
        if (prefix) {
            return EntryPrinter.run(kv, version, () -> EntryPrinter.withPrefix(kv.columnFamily(), kv.bytes(first)));
        }
        return keys.size() == 1 ? one(first) : several();
    }

    private int one(String key) {
        Optional<Bytes> value = values().get(0);
        if (kv.json()) {
            kv.print(json(key, value));
        } else {
            value.ifPresentOrElse(kv::printValue, () -> kv.reportMissing(key));
        }
        return value.isPresent() ? ExitCode.DONE : ExitCode.FAILED;
    }

    private int several() {
        List<Optional<Bytes>> values = values();
        List<Json> entries = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            String key = keys.get(i);
            Optional<Bytes> value = values.get(i);
            if (kv.json()) {
                entries.add(json(key, value));
            } else if (value.isPresent()) {
                kv.print(kv.shown(kv.bytes(key)) + "\t" + kv.shown(value.get()));
            } else {
                kv.reportMissing(key);
            }
        }
        if (kv.json()) {
            kv.print(new Json().put("entries", entries));
        }
        return values.stream().allMatch(Optional::isPresent) ? ExitCode.DONE : ExitCode.FAILED;
    }

    private Json json(String key, Optional<Bytes> value) {
        Json object = kv.put(new Json(), "key", kv.bytes(key)).put("found", value.isPresent());
        return value.map(found -> kv.put(object, "value", found)).orElseGet(() -> object.put("value", null));
    }

    /** Reads the values of all keys at one version. */
    private List<Optional<Bytes>> values() {
        OptionalLong given = version.get();
        List<Bytes> asked = keys.stream().map(kv::bytes).toList();
        Optional<KvTransaction> transaction = kv.transaction();
        if (transaction.isPresent()) {
            version.requireNone();
            return asked.stream()
                    .map(key -> transaction.get().get(kv.columnFamily(), key).join())
                    .toList();
        }
        return kv.request(client -> {
            OptionalLong at = given.isPresent() || asked.size() == 1 ? given : now(client);
            List<CompletableFuture<Optional<Bytes>>> values =
                    asked.stream().map(key -> value(client, key, at)).toList();
            return values.stream().map(CompletableFuture::join).toList();
        });
    }

    private static OptionalLong now(KvClient client) {
        return OptionalLong.of(client.readVersion(ReadMode.LINEARIZABLE).join());
    }

    private CompletableFuture<Optional<Bytes>> value(KvClient client, Bytes key, OptionalLong at) {
        return client.get(kv.columnFamily(), key, at, ReadMode.LINEARIZABLE);
    }
}
