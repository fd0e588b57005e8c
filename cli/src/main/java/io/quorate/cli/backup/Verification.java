package io.quorate.cli.backup;

import com.google.common.util.concurrent.Uninterruptibles;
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
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the archives of a cluster's namespaces. A damaged one does not hide the others.
 *
 * @param ageMax an archive that ends longer ago is stale
 * @param logInterval the time between two uploads, as far as it is known
 */
public record Verification(
        ArchiveOptions options, Optional<RestorePoint> since, Duration ageMax, Duration logInterval, PrintWriter err) {

    /** Without a heartbeat for so long, no node is about to upload the end of a log. */
    private static final long SILENCE_MILLIS = 60_000;

    /** How long the writes that a heartbeat announces are waited for, beyond the interval. */
    private static final long UPLOAD_MILLIS = 5_000;

    private static final Duration POLL = Duration.ofSeconds(1);

    /**
     * What one archive has shown.
     *
     * @param ranges none if nothing can be restored
     * @param staleness why the archive is too old; empty if it is not
     */
    public record Result(
            ArchiveId id, Verifier.Report report, List<Coverage.Range> ranges, Optional<String> staleness) {
        public boolean isGood() {
            return report.isIntact() && staleness.isEmpty();
        }

        public String namespace() {
            return NamespaceArchive.of(id).map(NamespaceArchive::name).orElse(NamespaceRouter.DEFAULT);
        }
    }

    public Result of(Archive archive) throws IOException {
        // First, so that the log of a running cluster has time to get there.
        Instant begin = Instant.now();
        Optional<Heartbeat> heartbeat = Heartbeat.lastOf(archive);
        Verifier.Report report;
        try (OpenArchive open = options.open(archive, err)) {
            report = open.verify(since);
        }
        Coverage coverage = coverageAfterUpload(archive, heartbeat);
        Freshness freshness = Freshness.of(coverage, heartbeat);
        if (!report.isIntact()) {
            return new Result(archive.id(), report, coverage.ranges(), Optional.empty());
        }
        if (freshness.isBehind()) {
            report = withMissingEnd(report, heartbeat.orElseThrow(), freshness.position(), begin);
        }
        return new Result(archive.id(), report, coverage.ranges(), freshness.staleness(begin, ageMax));
    }

    /** The first write after an idle time makes an archive look old until it is uploaded. */
    private Coverage coverageAfterUpload(Archive archive, Optional<Heartbeat> heartbeat) throws IOException {
        while (true) {
            Coverage coverage = Coverage.of(archive, SnapshotSurvey.of(archive));
            Freshness freshness = Freshness.of(coverage, heartbeat);
            Instant now = Instant.now();
            if (!freshness.isBehind()
                    || freshness.staleness(now, ageMax).isEmpty()
                    || Math.abs(now.toEpochMilli() - heartbeat.orElseThrow().timeMillis())
                            > logInterval.toMillis() + UPLOAD_MILLIS) {
                return coverage;
            }
            Uninterruptibles.sleepUninterruptibly(POLL);
        }
    }

    private Verifier.Report withMissingEnd(Verifier.Report report, Heartbeat heartbeat, long end, Instant readAt) {
        String gap = "%s ends at position %s, but was written up to %s"
                .formatted(heartbeat.archive(), end, heartbeat.position());
        if (heartbeat.stored() > end) {
            return report.withGap(gap + "; the store has lost objects that it had");
        }
        if (readAt.toEpochMilli() - heartbeat.timeMillis() > SILENCE_MILLIS) {
            return report.withGap(gap);
        }
        Warning.print(err, gap + "; a running cluster may still upload the rest");
        return report;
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
        Verification further = new Verification(
                options,
                since.filter(point -> point.equals(RestorePoint.LATEST) || point instanceof RestorePoint.Time),
                ageMax,
                logInterval,
                err);
        ClusterArchives cluster = catalogOf(ofDefault, first);
        for (Namespace entry : cluster.namespaces()) {
            Archive archive = cluster.placeOf(entry);
            results.add(cluster.has(archive) ? further.ofFurther(archive) : ofAbsent(archive, entry));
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
            return unread(archive, List.of(archive.id() + " is missing, so the namespace cannot be restored"));
        }
        return unread(
                archive,
                entry.hasRestore()
                        ? List.of(archive.id()
                                + " begins only once the namespace is restored; keep the backups that it comes from")
                        : List.of());
    }

    private static Result unread(Archive archive, List<String> problems) {
        return new Result(
                archive.id(),
                new Verifier.Report(0, 0, 0, 0, Optional.empty(), List.of(), problems),
                List.of(),
                Optional.empty());
    }
}
