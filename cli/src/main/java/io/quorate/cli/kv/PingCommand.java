package io.quorate.cli.kv;

import io.quorate.api.Bytes;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.ExitCode;
import io.quorate.server.json.Json;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** {@code quorate kv ping}. */
@Command(
        name = "ping",
        description = "Asks a node for an answer, and shows how long it took.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExample:%n",
        footer = "  quorate kv ping --json")
final class PingCommand implements Callable<Integer> {

    @ParentCommand private KvCommandGroup kv = new KvCommandGroup();

    @Override
    public Integer call() {
        long micros =
                kv.ask(
                        client -> {
                            // Not the time of the connection.
                            client.ping(Bytes.EMPTY).join();
                            long began = System.nanoTime();
                            client.ping(Bytes.EMPTY).join();
                            return (System.nanoTime() - began) / 1_000;
                        });
        kv.print(
                kv.json()
                        ? new Json().put("micros", micros)
                        : "answered in " + Amount.ofMicros(micros));
        return ExitCode.DONE;
    }
}
