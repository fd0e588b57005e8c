package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.Bytes;
import io.quorate.api.ReadMode;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Uses;
import io.quorate.kv.ProgramCall;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv call}. */
@Command(
        name = "call",
        description = {
            "Runs a program of the state machine exactly once, and shows its reply.",
            "Every node needs the program's jar in QUORATE_PLUGINS."
        },
        footer = {
            "  quorate kv call rate-limit alice 10 60000",
            "  quorate kv call --read-only ttl left default session-7 --json"
        })
@Uses({Uses.CONNECTION, Uses.JSON, KvSubcommand.FAMILY, KvSubcommand.HEX})
final class CallCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "PROGRAM")
    private String program = "";

    @Parameters(index = "1..*", paramLabel = "ARGUMENT")
    private List<String> arguments = new ArrayList<>();

    @Option(names = "--read-only", description = "Runs it as a linearizable read at one node. It fails if it writes.")
    private boolean readOnly;

    @Override
    public Integer call() {
        kv.requireNoTransaction("call");
        if (kv.isFamilyGiven()) {
            throw new UsageException("call takes no --cf: a program chooses its column families");
        }
        ProgramCall call =
                new ProgramCall(program, arguments.stream().map(kv::bytes).toList());
        Bytes reply = readOnly
                ? kv.request(client -> client.query(call, ReadMode.LINEARIZABLE).join())
                : kv.write(client -> client.call(call).join());
        if (kv.json()) {
            kv.print(kv.put(new Json(), "reply", reply));
        } else {
            kv.printValue(reply);
        }
        return ExitCode.DONE;
    }
}
