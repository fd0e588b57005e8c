package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.cli.backup.BackupDownload;
import io.quorate.cli.backup.BackupOutput;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.ProgressLine;
import io.quorate.cli.command.Subcommands;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import io.quorate.runtime.backup.BackupInfo;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** {@code quorate cluster backup}. */
@Command(
        name = "backup",
        description = {
            "Saves a consistent copy of a running cluster's state in a file.",
            "The node at the first endpoint sends it, or the next one that can. It includes every"
                    + " write that was acknowledged before.",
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
        KvClientException refusal = Failure.nobodyAnswers();
        Endpoints endpoints = endpoints();
        endpoints.requireSameCluster();
        int left = endpoints.target().endpoints().size();
        for (String endpoint : endpoints.target().endpoints()) {
            // Divide the time so that each remaining node gets two shares: one for the backup to
            // start, and one for a liveness check.
            try (KvAdmin admin = KvAdmin.create(endpoints.configForPart(2 * left--))) {
                BackupInfo info = save(admin, endpoint, file);
                String text =
                        "saved cluster %s as of position %s in %s"
                                .formatted(info.cluster(), info.position(), file);
                (BackupOutput.isPipe(file) ? err() : out())
                        .println(json() ? json(file, info) : text);
                return ExitCode.DONE;
            } catch (KvClientException e) {
                // If all nodes fail, report an error that a node returned rather than "no answer".
                refusal = e.isUnanswered() ? refusal : e;
            }
        }
        throw refusal;
    }

    private BackupInfo save(KvAdmin admin, String endpoint, Path target) throws IOException {
        try (BackupOutput output = new BackupOutput(target, out())) {
            BackupDownload download = new BackupDownload(output, new ProgressLine(err(), "bytes"));
            try {
                admin.backup(endpoint, local, download);
            } catch (KvClientException e) {
                if (BackupOutput.isPipe(target) && download.hasBegun()) {
                    // A pipe cannot begin again with the next node.
                    throw new IOException("the backup is incomplete: " + e.getMessage());
                }
                throw e;
            }
            return download.finish();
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
