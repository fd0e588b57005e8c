package io.quorate.cli.cluster;

import io.quorate.admin.json.Json;
import io.quorate.cli.backup.BackupDownload;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.ProgressLine;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientException;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.StagedFile;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate cluster backup}. */
@Command(
        name = "backup",
        description = {
            "Saves a consistent copy of a running cluster's state in a file.",
            "The node at the first endpoint sends it, or the next one that can. It includes every"
                    + " write that was acknowledged before."
        },
        footer = {
            "  quorate cluster backup monday.backup",
            "  quorate cluster backup monday.backup --endpoints localhost:50052 --local --json"
        })
final class ClusterBackupCommand extends ClusterCommand {

    @Parameters(
            paramLabel = "FILE",
            description = "The new file; an existing one is never overwritten.")
    private Path file = Path.of("");

    @Option(
            names = "--local",
            description = "Saves the state that the node has, even if the cluster has no leader.")
    private boolean local;

    @Override
    public Integer call() throws IOException {
        KvClientException refusal = Failure.nobodyAnswers();
        Endpoints endpoints = endpoints();
        endpoints.requireSameCluster();
        int left = endpoints.target().endpoints().size();
        for (String endpoint : endpoints.target().endpoints()) {
            // Divide the time so that each remaining node gets two shares: one for the backup to
            // start, and one for a liveness check.
            try (KvAdmin admin = KvAdmin.create(endpoints.configForPart(2 * left--))) {
                BackupInfo info = save(admin, endpoint);
                report(
                        json(file, info),
                        "saved cluster %s as of position %s in %s"
                                .formatted(info.cluster(), info.position(), file));
                return ExitCode.DONE;
            } catch (KvClientException e) {
                // If all nodes fail, report an error that a node returned rather than "no answer".
                refusal = e.isUnanswered() ? refusal : e;
            }
        }
        throw refusal;
    }

    private BackupInfo save(KvAdmin admin, String endpoint) throws IOException {
        try (StagedFile staged = StagedFile.ofCommand(file)) {
            BackupDownload download = new BackupDownload(staged, new ProgressLine(err(), "bytes"));
            admin.backup(endpoint, local, download);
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
