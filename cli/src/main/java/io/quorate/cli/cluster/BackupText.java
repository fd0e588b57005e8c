package io.quorate.cli.cluster;

import io.quorate.admin.status.BackupSummary;
import io.quorate.cli.command.Amount;
import io.quorate.kv.v1.BackupProgress;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.backup.BackupInfo;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Describes a cluster's backups as text. */
final class BackupText {
    private BackupText() {}

    /** The lines about backups in the output of {@code status}; none if no node has any. */
    static List<String> lines(Collection<StatusReply> nodes) {
        return BackupSummary.of(nodes).stream()
                .flatMap(summary -> Stream.concat(Stream.of(line(summary.progress())), summary.notes().stream()))
                .toList();
    }

    private static String line(BackupProgress backup) {
        Duration age = Duration.ofMillis(backup.getAgeMillis());
        String behind = Amount.ofShortTime(age) + " behind";
        if (!backup.hasSnapshotAgeMillis()) {
            return age.isZero() ? "backups: no snapshot is known yet" : "backups: no snapshot is known; " + behind;
        }
        return "backups reach position %s, %s; last snapshot %s"
                .formatted(
                        backup.getPosition(),
                        age.isZero() ? "up to date" : behind,
                        Amount.ago(Duration.ofMillis(backup.getSnapshotAgeMillis())));
    }

    /** Lines to append about the further namespaces that a file has, and those that it lacks. */
    static String further(Map<String, BackupInfo> saved, List<String> leftOut) {
        StringBuilder lines = new StringBuilder();
        for (Map.Entry<String, BackupInfo> each : saved.entrySet()) {
            lines.append("%nwith namespace %s as of position %s"
                    .formatted(each.getKey(), each.getValue().position()));
        }
        if (!leftOut.isEmpty()) {
            lines.append("%nleft out: %s".formatted(String.join(", ", leftOut)));
        }
        return lines.toString();
    }

    /** Whose state a backup has. */
    static String subject(String cluster, Optional<String> namespace) {
        return namespace.map(name -> "namespace " + name + " of ").orElse("") + "cluster " + cluster;
    }
}
