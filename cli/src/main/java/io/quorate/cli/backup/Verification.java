package io.quorate.cli.backup;

import io.quorate.admin.v1.Namespace;
import io.quorate.admin.v1.NamespaceCatalog;
import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.ArchiveId;
import io.quorate.backup.archive.Heartbeat;
import io.quorate.backup.archive.SnapshotSurvey;
import io.quorate.backup.restore.Coverage;
import io.quorate.backup.restore.Verifier;
import io.quorate.cli.command.Warning;
import io.quorate.kv.protocol.namespace.NamespaceRouter;
import io.quorate.runtime.backup.RestorePoint;
import io.quorate.server.backup.NamespaceArchive;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Verifies the archives of a cluster's namespaces. A damaged one does not hide the others. */
public record Verification(ArchiveOptions options, Optional<RestorePoint> since, PrintWriter err) {

    /** Without a heartbeat for so long, no node is about to upload the end of a log. */
    private static final long SILENCE_MILLIS = 60_000;

    /**
     * What one archive has shown.
     *
     * @param ranges none if nothing can be restored
     */
    public record Result(ArchiveId id, Verifier.Report report, List<Coverage.Range> ranges) {
        public String namespace() {
            return NamespaceArchive.of(id)
                    .map(NamespaceArchive::name)
                    .orElse(NamespaceRouter.DEFAULT);
        }
    }

    public Result of(Archive archive) throws IOException {
        // First, so that the log of a running cluster has time to get there.
        Optional<Heartbeat> heartbeat = Heartbeat.lastOf(archive);
        Verifier.Report report;
        try (OpenArchive open = options.open(archive, err)) {
            report = open.verify(since);
        }
        Coverage coverage = Coverage.of(archive, SnapshotSurvey.of(archive));
        long end =
                coverage.ranges().stream().mapToLong(Coverage.Range::lastPosition).max().orElse(0);
        if (report.isIntact() && heartbeat.isPresent() && heartbeat.get().position() > end) {
            String gap =
                    "%s ends at position %s, but was written up to %s"
                            .formatted(archive.id(), end, heartbeat.get().position());
            if (heartbeat.get().stored() > end) {
                report = report.withGap(gap + "; the store has lost objects that it had");
            } else if (System.currentTimeMillis() - heartbeat.get().timeMillis() > SILENCE_MILLIS) {
                report = report.withGap(gap);
            } else {
                Warning.print(err, gap + "; a running cluster may still upload the rest");
            }
        }
        return new Result(archive.id(), report, coverage.ranges());
    }

    /** {@code default} first; then each namespace of its catalog, and those that are newer. */
    public List<Result> ofCluster(Archive ofDefault) throws IOException {
        Result first = of(ofDefault);
        List<Result> results = new ArrayList<>(List.of(first));
        if (SnapshotSurvey.of(ofDefault).readable().stream()
                .anyMatch(index -> index.origin().isApplication())) {
            return results;
        }
        // A position has a meaning only in one log.
        Verification further =
                new Verification(
                        options,
                        since.filter(
                                point ->
                                        point.equals(RestorePoint.LATEST)
                                                || point instanceof RestorePoint.Time),
                        err);
        ClusterArchives cluster = catalogOf(ofDefault, first);
        for (Namespace entry : cluster.namespaces()) {
            Archive archive = cluster.placeOf(entry);
            results.add(
                    cluster.has(archive) ? further.ofFurther(archive) : ofAbsent(archive, entry));
        }
        cluster.unlisted().forEach(archive -> results.add(further.ofFurther(archive)));
        return results;
    }

    /** If damage has cost the catalog, every archive of the cluster counts as unlisted. */
    private ClusterArchives catalogOf(Archive ofDefault, Result verified) throws IOException {
        try {
            return ClusterArchives.latest(ofDefault, options, new PrintWriter(Writer.nullWriter()));
        } catch (IOException e) {
            if (verified.report().isIntact()) {
                throw e;
            }
            return new ClusterArchives(ofDefault, NamespaceCatalog.getDefaultInstance());
        }
    }

    private Result ofFurther(Archive archive) {
        try {
            return of(archive);
        } catch (IOException e) {
            return unread(archive, List.of(String.valueOf(e.getMessage())));
        }
    }

    /** Each namespace that has served has an archive, even if no client has written to it. */
    private static Result ofAbsent(Archive archive, Namespace entry) throws IOException {
        if (entry.getReady() || Heartbeat.lastOf(archive).isPresent()) {
            return unread(
                    archive,
                    List.of(archive.id() + " is missing, so the namespace cannot be restored"));
        }
        return unread(
                archive,
                entry.hasRestore()
                        ? List.of(
                                archive.id()
                                        + " begins only once the namespace is restored; keep the backups that it comes from")
                        : List.of());
    }

    private static Result unread(Archive archive, List<String> problems) {
        return new Result(
                archive.id(),
                new Verifier.Report(0, 0, 0, 0, Optional.empty(), List.of(), problems),
                List.of());
    }
}
