package io.quorate.cli.kv;

import io.quorate.admin.json.Json;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Table;
import io.quorate.kv.KvStatistics;
import java.time.Instant;
import picocli.CommandLine.Command;

/** {@code quorate kv stats}. */
@Command(
        name = "stats",
        description = "Shows the size of one namespace at the node, and its transactions since the start.",
        footer = "  quorate kv stats --json")
final class StatsCommand extends KvSubcommand {

    @Override
    public Integer call() {
        KvStatistics stats = kv.request(client -> client.statistics().join());
        if (kv.json()) {
            kv.print(new Json()
                    .put("version", stats.version())
                    .put("oldestVersion", stats.oldestVersion())
                    .put("historyVersions", stats.historyVersions())
                    .put("historyBytes", stats.historyBytes())
                    .put("conflictSegments", stats.conflictSegments())
                    .put("sessions", stats.sessions())
                    .put("timeMillis", stats.timeMillis())
                    .put("keys", stats.size().keys())
                    .put("bytes", stats.size().bytes())
                    .put("committed", stats.committed())
                    .put("aborted", stats.aborted()));
        } else {
            Table table = new Table("what", "value");
            table.row("keys, about", stats.size().keys());
            table.row("bytes of keys and values, about", stats.size().bytes());
            table.row("transactions committed", stats.committed());
            table.row("transactions aborted", stats.aborted());
            table.row("newest version", stats.version());
            table.row("oldest version that may be read", stats.oldestVersion());
            table.row("versions with a history", stats.historyVersions());
            table.row("bytes of history", stats.historyBytes());
            table.row("segments of the conflict index", stats.conflictSegments());
            table.row("open sessions", stats.sessions());
            table.row("the group's time", Instant.ofEpochMilli(stats.timeMillis()));
            table.print(kv.out());
        }
        return ExitCode.DONE;
    }
}
