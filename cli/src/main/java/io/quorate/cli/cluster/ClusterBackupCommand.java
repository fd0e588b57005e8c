package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.cli.backup.BackupOutput;
import io.quorate.cli.backup.LiveBackup;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.NodeProgress;
import io.quorate.cli.command.Subcommands;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.command.Warning;
import io.quorate.cli.namespace.FurtherNamespaces;
import io.quorate.kv.client.KvClientException;
import io.quorate.runtime.backup.BackupInfo;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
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
            "Saves a consistent copy of one namespace of a running cluster in a file.",
            "That is default, unless --namespace names another. A warning names those that it leaves out, as does the field leftOut.",
            "The node at the first endpoint sends it, or the next one that can. It includes every"
                    + " write that was acknowledged before.",
            NodeProgress.BACKUP_HELP,
            "The subcommands are for the scheduled backups of the table [backup] in a config."
        },
        footer = {
            "  quorate cluster backup monday.backup",
            "  quorate cluster backup monday.backup --endpoints localhost:50052 --local --json",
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
        BackupInfo info = new LiveBackup(endpoints(), namespace, local, out(), err()).saveIn(file);
        String text =
                "saved %s as of position %s in %s"
                        .formatted(
                                BackupText.subject(info.cluster(), namespace),
                                info.position(),
                                file);
        Json json = json(file, info);
        if (namespace.isEmpty() && !info.isApplication()) {
            addLeftOut(json);
        }
        (BackupOutput.isPipe(file) ? err() : out()).println(json() ? json : text);
        return ExitCode.DONE;
    }

    private void addLeftOut(Json json) {
        endpoints().restartTimeout();
        try {
            List<String> lacking = new FurtherNamespaces(endpoints(), err()).names();
            json.put("leftOut", lacking);
            warnOfLack(err(), lacking);
        } catch (KvClientException e) {
            Warning.print(
                    err(),
                    "this backup lacks any further namespaces, and they cannot be listed: "
                            + e.getMessage());
        }
    }

    static void warnOfLack(PrintWriter err, List<String> namespaces) {
        if (!namespaces.isEmpty()) {
            Warning.print(
                    err,
                    "this backup lacks the further namespaces; save each by --namespace: "
                            + String.join(", ", namespaces));
        }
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
