package io.quorate.cli.backup;

import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.NodeProgress;
import io.quorate.cli.command.ProgressLine;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.runtime.backup.BackupInfo;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Downloads the state of a running cluster, from the first endpoint that can send it.
 *
 * @param namespace empty for that of the caller
 * @param local whether a node's own state will do
 */
public record LiveBackup(
        Endpoints endpoints,
        Optional<String> namespace,
        boolean local,
        PrintWriter out,
        PrintWriter err) {
    public BackupInfo saveIn(Path file) throws IOException {
        KvClientException refusal = Failure.nobodyAnswers();
        endpoints.requireSameCluster();
        int left = endpoints.target().endpoints().size();
        for (String endpoint : endpoints.target().endpoints()) {
            // Nodes that hang share the timeout. One that answers may take longer.
            KvClientConfig config = endpoints.configForPart(left--);
            try (KvAdmin admin =
                    KvAdmin.create(namespace.map(config::inNamespace).orElse(config))) {
                BackupInfo saved = save(admin, endpoint, file);
                endpoints.restartTimeout();
                return saved;
            } catch (KvClientException e) {
                // If all nodes fail, report an error that a node returned rather than "no answer".
                refusal = e.isUnanswered() ? refusal : e;
            }
        }
        throw refusal;
    }

    private BackupInfo save(KvAdmin admin, String endpoint, Path target) throws IOException {
        try (BackupOutput output = new BackupOutput(target, out);
                NodeProgress progress = new NodeProgress(endpoints, err)) {
            BackupDownload download =
                    new BackupDownload(output, new ProgressLine(err, "bytes").alsoInLogs());
            try {
                admin.longOperations(endpoint, progress.patience())
                        .backup(
                                local,
                                part -> {
                                    progress.clear();
                                    download.onPart(part);
                                });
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
}
