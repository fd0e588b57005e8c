package io.quorate.cli.backup;

import io.quorate.admin.v1.ListNamespacesRequest;
import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.cli.command.Endpoints;
import io.quorate.cli.command.Failure;
import io.quorate.cli.command.NodeProgress;
import io.quorate.cli.command.ProgressLine;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvAdmin;
import io.quorate.kv.client.KvClientConfig;
import io.quorate.kv.client.KvClientException;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.runtime.backup.BackupBundle;
import io.quorate.runtime.backup.BackupFile;
import io.quorate.runtime.backup.BackupInfo;
import io.quorate.runtime.backup.BackupWriter;
import io.quorate.server.catalog.CatalogInBackup;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Downloads the states of a running cluster, each from the first endpoint that can send it.
 *
 * @param local whether a node's own state will do
 */
public record LiveBackup(Endpoints endpoints, boolean local, PrintWriter out, PrintWriter err) {

    /**
     * What a file holds.
     *
     * @param first the only state, or that of {@code default}
     * @param further the states of further namespaces, by name
     * @param leftOut the further namespaces that it lacks
     */
    public record Saved(BackupInfo first, Map<String, BackupInfo> further, List<String> leftOut) {}

    /**
     * Saves one namespace, or an application's group.
     *
     * @param namespace empty for that of the caller
     */
    public Saved saveOne(Optional<String> namespace, Path file) throws IOException {
        endpoints.requireSameCluster();
        try (BackupOutput output = new BackupOutput(file, out)) {
            return new Saved(download(namespace, output, output), Map.of(), List.of());
        }
    }

    /**
     * Saves all namespaces that have data, or fails. Each has a log of its own, so they are saved one after the other,
     * and not at one moment.
     *
     * @param without those to leave out
     */
    public Saved saveAll(List<String> without, Path file) throws IOException {
        endpoints.requireSameCluster();
        try (BackupOutput output = new BackupOutput(file, out)) {
            // Without a quorum, the download says what to do.
            List<NamespaceStatus> statuses = statuses(true);
            List<Namespace> before =
                    statuses.stream().map(NamespaceStatus::getEntry).toList();
            NamespaceChoices.requireKnown(without, before);
            int restoredGroups = restoredGroups(statuses, without, file);
            boolean hasSeveral = !chosen(before, without, restoredGroups).isEmpty();
            BackupBundle.Writer bundle = new BackupBundle.Writer(output, hasSeveral);
            BackupInfo first = download(Optional.empty(), output, bundle.next(NamespaceRouter.DEFAULT));

            // The state of default lists the namespaces, and may list one that is newer than
            // before.
            List<Namespace> listed = namespaces(local);
            List<Namespace> chosen = chosen(listed, without, restoredGroups);
            if (hasSeveral == chosen.isEmpty()) {
                throw changed();
            }
            Map<String, BackupInfo> further = new LinkedHashMap<>();
            for (Namespace entry : chosen) {
                further.put(entry.getName(), downloadFurther(entry, output, bundle));
            }
            // Downloads go by name, which another namespace may have taken over.
            if (hasSeveral) {
                List<Long> ids =
                        namespaces(local).stream().map(Namespace::getId).toList();
                if (Stream.concat(chosen(before, without, restoredGroups).stream(), chosen.stream())
                        .anyMatch(entry -> !ids.contains(entry.getId()))) {
                    throw changed();
                }
            }
            bundle.finish();
            return new Saved(
                    first,
                    further,
                    listed.stream()
                            .map(Namespace::getName)
                            .filter(name -> !further.containsKey(name))
                            .toList());
        }
    }

    private static IOException changed() {
        return new IOException(
                "the backup is incomplete, since a namespace was created or deleted meanwhile; repeat it");
    }

    /** A namespace that is not ready has had no writes, but may have data from a backup. */
    private static List<Namespace> chosen(List<Namespace> all, List<String> without, int restoredGroups) {
        return all.stream()
                .filter(entry -> entry.getGroup() > restoredGroups)
                .filter(entry -> (entry.getReady() || entry.hasRestore()) && !entry.getEnding())
                .filter(entry -> !without.contains(entry.getName()))
                .toList();
    }

    /**
     * The last group that a restore has left without data, or 0. Only the catalog in the state of {@code default} tells
     * such a namespace from one that has lost its replicas, so that state is downloaded beforehand if a namespace has
     * none.
     */
    private int restoredGroups(List<NamespaceStatus> all, List<String> without, Path file) throws IOException {
        if (all.stream()
                .noneMatch(each ->
                        lacksReplicas(each) && !without.contains(each.getEntry().getName()))) {
            return 0;
        }
        Path beside = BackupOutput.isPipe(file) ? null : file.toAbsolutePath().getParent();
        try (ScratchFolder scratch = new ScratchFolder(beside)) {
            Path state = scratch.path().resolve("default.backup");
            saveOne(Optional.empty(), state);
            return CatalogInBackup.read(BackupFile.open(state, done -> {})).getRestoredGroups();
        }
    }

    private static boolean lacksReplicas(NamespaceStatus status) {
        return status.getEntry().getReady()
                && status.getReplicasList().stream()
                        .allMatch(replica -> replica.getState().getEngine().isEmpty());
    }

    private List<Namespace> namespaces(boolean mayBeOutdated) {
        return statuses(mayBeOutdated).stream().map(NamespaceStatus::getEntry).toList();
    }

    /** The further namespaces, by name. An application and a standalone node have none. */
    private List<NamespaceStatus> statuses(boolean mayBeOutdated) {
        try (KvAdmin admin = KvAdmin.create(endpoints.configAfresh())) {
            return admin
                    .namespaces()
                    .list(ListNamespacesRequest.newBuilder()
                            .setMayBeOutdated(mayBeOutdated)
                            .build())
                    .getNamespacesList()
                    .stream()
                    .sorted(Comparator.comparing(status -> status.getEntry().getName()))
                    .toList();
        } catch (KvClientException e) {
            if (e.code().equals(KvErrorCode.UNIMPLEMENTED)) {
                return List.of();
            }
            throw e;
        } finally {
            endpoints.restartTimeout();
        }
    }

    private BackupInfo downloadFurther(Namespace entry, BackupOutput output, BackupBundle.Writer bundle)
            throws IOException {
        String name = entry.getName();
        try {
            return download(Optional.of(name), output, bundle.next(name));
        } catch (KvClientException e) {
            throw new IOException(
                    "the backup is incomplete, since namespace %1$s cannot be saved: %2$s%nTo save only the others, add --without %1$s"
                            .formatted(name, explain(name, e)),
                    e);
        }
    }

    private static String explain(String name, KvClientException refusal) {
        if (refusal.code().equals(KvErrorCode.UNAUTHENTICATED)) {
            return "it requires a login. Add --token-file with the token of an operator, who is an admin of default.%nIf there is none, let the namespace's admin run 'quorate user require-login off --namespace %s', run 'quorate user add ops --role admin --save ops.token', and require the login again."
                    .formatted(name);
        }
        return "%s%nSee 'quorate namespace describe %s'."
                .formatted(Failure.of(refusal).message(), name);
    }

    /** @param target writes to {@code output} */
    private BackupInfo download(Optional<String> namespace, BackupOutput output, BackupWriter.Target target)
            throws IOException {
        KvClientException refusal = Failure.nobodyAnswers();
        long start = output.size();
        int left = endpoints.target().endpoints().size();
        for (String endpoint : endpoints.target().endpoints()) {
            // Nodes that hang share the timeout. One that answers may take longer.
            KvClientConfig config = endpoints.configForPart(left--);
            BackupDownload download = new BackupDownload(target, new ProgressLine(err, "bytes").alsoInLogs());
            try (KvAdmin admin =
                            KvAdmin.create(namespace.map(config::inNamespace).orElse(config));
                    NodeProgress progress = new NodeProgress(endpoints, err)) {
                admin.longOperations(endpoint, progress.patience()).backup(local, part -> {
                    progress.clear();
                    download.onPart(part);
                });
                endpoints.restartTimeout();
                return download.finish();
            } catch (KvClientException e) {
                if (download.hasBegun() && !output.cutTo(start)) {
                    throw new IOException("the backup is incomplete: " + e.getMessage());
                }
                // If all nodes fail, report an error that a node returned rather than "no answer".
                refusal = e.isUnanswered() ? refusal : e;
            }
        }
        throw refusal;
    }
}
