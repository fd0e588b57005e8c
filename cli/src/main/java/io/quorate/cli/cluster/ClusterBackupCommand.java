package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.cli.backup.BackupOutput;
import io.quorate.cli.backup.LiveBackup;
import io.quorate.cli.backup.NamespaceChoices;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.NodeProgress;
import io.quorate.cli.command.Subcommands;
import io.quorate.cli.command.UsageException;
import io.quorate.runtime.backup.BackupInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code quorate cluster backup}. */
@Command(
        name = "backup",
        description = {
            "Saves all namespaces of a running cluster in a file, or only the one that --namespace names.",
            "The node at the first endpoint sends them, or the next one that can. The file includes"
                    + " every write that was acknowledged before. If a namespace cannot be saved,"
                    + " the command fails, and leaves no file.",
            NodeProgress.BACKUP_HELP,
            "The subcommands are for the scheduled backups of the table [backup] in a config."
        },
        footer = {
            "  quorate cluster backup monday.backup",
            "  quorate cluster backup monday.backup --endpoints localhost:50052 --local --json",
            "  quorate cluster backup shop.backup --namespace shop",
            "  quorate cluster backup - | gzip > monday.backup.gz",
            "  quorate cluster backup list --config quorate.toml"
        })
final class ClusterBackupCommand extends ClusterCommand implements Subcommands.Group {
    static final String FILE_DESCRIPTION =
            "The new file, or - for standard output; an existing one is never overwritten.";

    @Parameters(paramLabel = "FILE", arity = "0..1", description = FILE_DESCRIPTION)
    private @Nullable Path file;

    @Option(
            names = "--local",
            scope = ScopeType.INHERIT,
            description = "Saves the state that the node has, even if the cluster has no leader.")
    private boolean local;

    @Option(
            names = NamespaceChoices.WITHOUT,
            paramLabel = "NAME",
            split = ",",
            scope = ScopeType.INHERIT,
            description = "Leaves out these namespaces, such as those that cannot be saved.")
    private List<String> without = new ArrayList<>();

    @Override
    public Subcommands subcommands() {
        return new Subcommands()
                .with("keygen", BackupKeygenCommand.class)
                .with("list", BackupListCommand.class)
                .with("verify", BackupVerifyCommand.class)
                .with("fetch", BackupFetchCommand.class);
    }

    @Override
    public Integer call() throws IOException {
        if (file == null) {
            throw new UsageException("name the new FILE, or one of keygen, list, verify and fetch");
        }
        Optional<String> namespace = endpoints().namespace();
        LiveBackup backup = new LiveBackup(endpoints(), local, out(), err());
        boolean isWhole = !endpoints().isNarrowed();
        List<String> leftOut = without();
        LiveBackup.Saved saved = isWhole ? backup.saveAll(leftOut, file) : backup.saveOne(namespace, file);
        BackupInfo info = saved.first();
        String text = "saved %s as of position %s in %s%s"
                .formatted(
                        BackupText.subject(info.cluster(), namespace),
                        info.position(),
                        file,
                        BackupText.further(saved.further(), saved.leftOut()));
        Json json = json(file, info);
        if (isWhole && !info.isApplication()) {
            addFurther(json, saved.further(), saved.leftOut());
        }
        (BackupOutput.isPipe(file) ? err() : out()).println(json() ? json : text);
        return ExitCode.DONE;
    }

    /** The namespaces that {@code --without} names. */
    List<String> without() {
        if (!without.isEmpty() && endpoints().isNarrowed()) {
            throw new UsageException(NamespaceChoices.WITHOUT + " is for a backup of all namespaces");
        }
        return without;
    }

    /** Adds the further namespaces that a file has, and those that it lacks. */
    static Json addFurther(Json json, Map<String, BackupInfo> further, List<String> leftOut) {
        List<Json> rows = new ArrayList<>();
        further.forEach((name, info) -> rows.add(describe(new Json().put("name", name), info)));
        return json.put("namespaces", rows).put("leftOut", leftOut);
    }

    static Json json(Path file, BackupInfo info) {
        return describe(new Json().put("file", file), info);
    }

    static Json json(BackupInfo info) {
        return describe(new Json(), info);
    }

    private static Json describe(Json json, BackupInfo info) {
        return json.put("cluster", info.cluster())
                .put("node", info.node())
                .put("engine", info.engine())
                .put("position", info.position())
                .put("stateBytes", info.size())
                .put("timeMillis", info.timeMillis())
                .put("application", info.isApplication());
    }
}
