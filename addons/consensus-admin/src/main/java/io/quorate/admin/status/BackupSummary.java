package io.quorate.admin.status;

import io.quorate.kv.v1.BackupProgress;
import io.quorate.kv.v1.StatusReply;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The scheduled backups of a cluster, from the statuses of its nodes.
 *
 * @param progress that of the node that knows the backups to reach furthest, with the age of the worst namespace at any
 *     node
 * @param notes the failures that are no concerns yet, the nodes that differ, and the need for an earlier key, as
 *     clauses
 */
public record BackupSummary(BackupProgress progress, List<String> notes) {

    /** At one position the greater age counts: a node that is cut off has nothing to back up. */
    private static final Comparator<BackupProgress> KNOWLEDGE =
            Comparator.comparingLong(BackupProgress::getPosition).thenComparingLong(BackupProgress::getAgeMillis);

    /** Empty if no node has scheduled backups. */
    public static Optional<BackupSummary> of(Collection<StatusReply> replies) {
        List<StatusReply> nodes = replies.stream()
                .sorted(Comparator.comparingInt(StatusReply::getNode))
                .toList();
        return nodes.stream()
                .filter(StatusReply::hasBackup)
                .map(StatusReply::getBackup)
                .max(KNOWLEDGE)
                .map(best -> withWorstNamespace(best, nodes))
                .map(progress -> new BackupSummary(progress, notes(nodes, progress)));
    }

    /** No node need hold all namespaces. */
    private static BackupProgress withWorstNamespace(BackupProgress best, List<StatusReply> nodes) {
        BackupProgress.Builder worst = best.toBuilder();
        for (StatusReply node : nodes) {
            BackupProgress other = node.getBackup();
            worst.setAgeMillis(Math.max(worst.getAgeMillis(), other.getFurtherAgeMillis()));
            if (other.hasOldKeyMillis()) {
                worst.setOldKeyMillis(Math.max(worst.getOldKeyMillis(), other.getOldKeyMillis()));
            }
        }
        return worst.build();
    }

    private static String oldKeyNote(Duration left) {
        long hours = left.toHours() + 1;
        return "keep any earlier key of the backups until this note is gone"
                + (left.isZero()
                        ? ""
                        : ", within about " + (hours > 48 ? (left.toDays() + 1) + " days" : hours + " h"));
    }

    private static List<String> notes(List<StatusReply> nodes, BackupProgress progress) {
        List<String> notes = new ArrayList<>();
        named(nodes, BackupSummary::newProblem).forEach((problem, names) -> notes.add("at " + names + ", " + problem));
        named(nodes, node -> node.hasBackup() ? "" : "backups are not set up")
                .forEach((lack, names) -> notes.add(lack + " at " + names));
        Collection<String> alike =
                named(nodes, node -> node.getBackup().getSettingsId()).values();
        if (alike.size() > 1) {
            notes.add("the store, keep or recipients of backups differ: " + String.join(" / ", alike));
        }
        if (progress.hasOldKeyMillis()) {
            notes.add(oldKeyNote(Duration.ofMillis(progress.getOldKeyMillis())));
        }
        return List.copyOf(notes);
    }

    private static String newProblem(StatusReply node) {
        boolean isConcern = node.getConcernsList().stream()
                .anyMatch(concern -> concern.getKind().equals(BackupReport.CONCERN));
        return isConcern ? "" : node.getBackup().getProblem();
    }

    /** The nodes that share each value but the empty one, such as {@code nodes 1, 2}. */
    private static Map<String, String> named(List<StatusReply> nodes, Function<StatusReply, String> value) {
        return nodes.stream()
                .filter(node -> !value.apply(node).isEmpty())
                .collect(Collectors.groupingBy(
                        value,
                        LinkedHashMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), BackupSummary::names)));
    }

    private static String names(List<StatusReply> nodes) {
        return nodes.stream()
                .map(node -> Integer.toString(node.getNode()))
                .collect(Collectors.joining(", ", nodes.size() == 1 ? "node " : "nodes ", ""));
    }
}
