package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Uses;
import io.quorate.kv.client.KvClient;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code quorate kv ttl}. */
@Command(
        name = "ttl",
        description = "Shows the time that a key has left; exit code 1 if it does not exist.",
        footer = {"  quorate kv ttl session-7", "  quorate kv ttl session-7 --json"})
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class TimeToLiveCommand extends KvSubcommand {

    @Parameters(paramLabel = "KEY")
    private String key = "";

    @Override
    public Integer call() {
        kv.requireNoTransaction("ttl");
        return kv.request(client -> show(client, kv.bytes(key)));
    }

    private int show(KvClient client, Bytes asked) {
        Optional<Duration> left = client.timeToLive(kv.columnFamily(), asked, ReadMode.LINEARIZABLE)
                .join();
        boolean found = left.isPresent()
                || client.get(kv.columnFamily(), asked, ReadMode.LINEARIZABLE)
                        .join()
                        .isPresent();
        if (kv.json()) {
            kv.print(kv.put(new Json(), "key", asked)
                    .put("found", found)
                    .put("ttlMillis", left.map(Duration::toMillis).orElse(null)));
        } else if (found) {
            kv.print(left.map(time -> "expires in " + Amount.ofShortTime(time)).orElse("does not expire"));
        } else {
            kv.reportMissing(key);
        }
        return found ? ExitCode.DONE : ExitCode.FAILED;
    }
}
