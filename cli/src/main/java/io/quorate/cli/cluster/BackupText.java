package io.quorate.cli.cluster;

import io.quorate.admin.status.BackupSummary;
import io.quorate.cli.command.Amount;
import io.quorate.kv.v1.BackupProgress;
import io.quorate.kv.v1.StatusReply;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes a cluster's scheduled backups as text. */
final class BackupText {
    private BackupText() {}

    /** The lines about backups in the output of {@code status}; none if no node has any. */
    static List<String> lines(Collection<StatusReply> nodes) {
        return BackupSummary.of(nodes).stream()
                .flatMap(
                        summary ->
                                Stream.concat(
                                        Stream.of(line(summary.progress())),
                                        summary.notes().stream()))
                .toList();
    }

    private static String line(BackupProgress backup) {
        Duration age = Duration.ofMillis(backup.getAgeMillis());
        String behind = Amount.ofShortTime(age) + " behind";
        if (!backup.hasSnapshotAgeMillis()) {
            return age.isZero()
                    ? "backups: no snapshot is known yet"
                    : "backups: no snapshot is known; " + behind;
        }
        return "backups reach position %s, %s; last snapshot %s"
                .formatted(
                        backup.getPosition(),
                        age.isZero() ? "up to date" : behind,
                        Amount.ago(Duration.ofMillis(backup.getSnapshotAgeMillis())));
    }

    /** Whose state a backup has. */
    static String subject(String cluster, Optional<String> namespace) {
        return namespace.map(name -> "namespace " + name + " of ").orElse("")
                + "cluster "
                + cluster;
    }
}
