package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.api.ReadMode;
import io.quorate.cli.command.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code quorate kv list-cf}. */
@Command(name = "list-cf", description = "Shows the column families.", footer = "  quorate kv list-cf")
final class ListColumnFamiliesCommand extends KvSubcommand {

    @Override
    public Integer call() {
        List<String> names = kv.request(
                client -> client.columnFamilies(ReadMode.LINEARIZABLE).join());
        if (kv.json()) {
            kv.print(new Json().put("columnFamilies", names));
        } else {
            names.forEach(kv::print);
        }
        return ExitCode.DONE;
    }
}
