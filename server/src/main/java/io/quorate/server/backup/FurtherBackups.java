package io.quorate.server.backup;

import io.quorate.api.BackupStatus;
import io.quorate.api.Concern;
import io.quorate.runtime.backup.BackupReporter;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The backups of a node's further namespaces, as part of the node's own report. It names none, since any client of the
 * node may read that.
 */
record FurtherBackups(List<BackupReporter> groups) {

    /** That of the one which is furthest behind. */
    Duration age() {
        return groups.stream()
                .map(group -> group.status().age())
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** The worst of these and of {@code default}, whose position stays. */
    BackupStatus worstWith(BackupStatus own) {
        List<BackupStatus> all = Stream.concat(Stream.of(own), groups.stream().map(BackupReporter::status))
                .toList();
        long failing = all.stream().filter(each -> each.problem().isPresent()).count();
        return new BackupStatus(
                own.location(),
                own.keep(),
                own.recipients(),
                own.position(),
                Collections.max(all.stream().map(BackupStatus::age).toList()),
                own.snapshotTime().map(this::oldestSnapshotWith),
                all.stream().mapToLong(BackupStatus::spoolBytes).sum(),
                own.problem().isPresent() || failing == 0
                        ? own.problem()
                        : Optional.of(subject(failing) + " fail; the node's log says why"),
                all.stream().flatMap(each -> each.oldKeyUntil().stream()).max(Comparator.naturalOrder()));
    }

    private Instant oldestSnapshotWith(Instant own) {
        return groups.stream()
                .filter(group -> !group.isResting())
                .flatMap(group -> group.status().snapshotTime().stream())
                .filter(own::isAfter)
                .min(Comparator.naturalOrder())
                .orElse(own);
    }

    /** One concern for all of them. */
    Optional<Concern> concernAt(int node) {
        long count =
                groups.stream().filter(group -> !group.concerns().isEmpty()).count();
        return count == 0
                ? Optional.empty()
                : Optional.of(new Concern(
                        "backup",
                        "at node " + node + ", " + subject(count) + " fail or lag",
                        "the node's log and the status of each namespace say why; list them",
                        "quorate namespace list"));
    }

    private static String subject(long count) {
        return "the backups of " + (count == 1 ? "a further namespace" : count + " further namespaces");
    }
}
