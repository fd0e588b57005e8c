package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate kv fault}. */
@Command(
        name = "fault",
        description = {
            "Makes one node, the first of the endpoints, simulate faults; its config must"
                    + " allow that (kv.fault_injection).",
            "KIND is timeout (a read times out; a write is done, but its outcome is unknown),"
                    + " conflict (of commits), corruption (of stored data), or network (the node is"
                    + " unreachable)."
        },
        footer = {
            "  quorate kv fault timeout --on commit --probability 0.1 --duration 60",
            "  quorate kv fault timeout --on commit --probability 0"
        })
final class FaultCommand extends KvSubcommand {

    @Parameters(index = "0", paramLabel = "KIND")
    private String kind = "";

    @Option(
            names = "--on",
            paramLabel = "OPERATION",
            description = "write, commit, get, range, read-version, column-families or watch (default:" + " all).")
    private @Nullable String operation;

    @Option(
            names = "--probability",
            paramLabel = "P",
            defaultValue = "1",
            description = "The probability for each operation, from 0 to 1; 0 ends the fault"
                    + " (default: ${DEFAULT-VALUE}).")
    private double probability;

    @Option(
            names = "--duration",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "For how long (default: ${DEFAULT-VALUE} s).")
    private double seconds;

    @Override
    public Integer call() {
        Fault fault = UsageException.ifInvalid(this::fault);
        if (probability == 0) {
            kv.given().ignore("with --probability 0", "--duration");
        }
        int node = kv.request(client -> client.setFault(fault).join());
        boolean ends = probability == 0 || seconds == 0;
        kv.print(
                new Json().put("node", node).put("feigns", !ends).put("simulates", !ends),
                "node " + node + (ends ? " no longer simulates " : " simulates ") + kind);
        return ExitCode.DONE;
    }

    private Fault fault() {
        return new Fault(
                word(Fault.Kind.class, kind),
                Optional.ofNullable(operation).map(name -> word(Fault.Operation.class, name)),
                probability,
                OptionValues.seconds("--duration", seconds));
    }

    /** The constant that a word names, such as {@code READ_VERSION} for {@code read-version}. */
    private static <E extends Enum<E>> E word(Class<E> type, String word) {
        List<String> known = new ArrayList<>();
        for (E each : type.getEnumConstants()) {
            if (each.name().equalsIgnoreCase(word.replace('-', '_'))) {
                return each;
            }
            known.add(each.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
        throw new UsageException("'" + word + "' is none of " + String.join(", ", known));
    }
}
