package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.kv.client.KvClient;
import picocli.CommandLine.Command;

/** {@code quorate kv ping}. */
@Command(name = "ping", description = "Measures the round-trip time to a node.", footer = "  quorate kv ping --json")
final class PingCommand extends KvSubcommand {

    @Override
    public Integer call() {
        long micros = kv.request(PingCommand::roundTripMicros);
        kv.print(new Json().put("micros", micros), "answered in " + Amount.ofMicros(micros));
        return ExitCode.DONE;
    }

    private static long roundTripMicros(KvClient client) {
        // The first call also opens the connection, so only the second is timed.
        client.ping(Bytes.EMPTY).join();
        long began = System.nanoTime();
        client.ping(Bytes.EMPTY).join();
        return (System.nanoTime() - began) / 1_000;
    }
}
