package io.quorate.backup.schedule;

import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.Recipients;
import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.archive.SnapshotSurvey;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Deletes what no restore within the retention needs. Any node may run it at any time.
 *
 * <p>Invariant: the two newest complete snapshots stay. An upload that can still complete has begun with one of them as
 * the newest, and reuses only its parts. Its own parts are not of an earlier position, and only such parts and those of
 * expired snapshots are deleted.
 *
 * <p>It also keeps as many snapshots as the retention has intervals, so that neither a clock that jumps ahead nor a
 * long outage empties the archive.
 */
record Retention(Archive archive, long keepMillis, long intervalMillis) {
    private static final int SNAPSHOTS_MIN = 2;

    void apply(SnapshotSurvey survey, long nowMillis) throws IOException {
        if (survey.complete().isEmpty()) {
            return;
        }
        SnapshotName oldest =
                oldestKept(survey.complete(), nowMillis).orElse(survey.names().get(0));
        List<SnapshotName> expired = survey.names().subList(0, survey.names().indexOf(oldest));
        // Indexes first, so that an interruption leaves no snapshot without its parts.
        try {
            archive.delete(expired.stream().map(SnapshotName::path).toList());
        } catch (IOException e) {
            // A lock that outlasts the retention always refuses the younger ones.
            List<SnapshotName> left = archive.snapshots();
            deleteContent(
                    survey,
                    expired.stream().takeWhile(name -> !left.contains(name)).toList());
            throw e;
        }
        deleteContent(survey, expired);
    }

    /** Deletes what only the first snapshots of a survey have needed, whose indexes are gone. */
    private void deleteContent(SnapshotSurvey survey, List<SnapshotName> expired) throws IOException {
        long position = survey.names().get(expired.size()).position();
        deleteParts(survey, expired, position);
        if (!expired.isEmpty()) {
            deleteLog(position);
        }
    }

    /** About when the last snapshot for other recipients expires; empty if there is none. */
    Optional<Instant> expiryOfOthers(SnapshotSurvey survey, Recipients own, long nowMillis) {
        List<SnapshotIndex> all = survey.complete();
        String fingerprint = own.fingerprint();
        for (int i = all.size() - 1; i >= 0; i--) {
            if (!all.get(i).recipients().equals(fingerprint)) {
                long changeMillis =
                        i + 1 < all.size() ? all.get(i + 1).name().timeMillis() : nowMillis + intervalMillis;
                return Optional.of(Instant.ofEpochMilli(changeMillis + keepMillis + 2 * intervalMillis));
            }
        }
        return Optional.empty();
    }

    /**
     * The log after it may be from nodes that still had the old key. So the snapshot before it stays for as long, as
     * the sign that this key is needed.
     */
    private static boolean isFirstWithItsKey(List<SnapshotIndex> all, int i) {
        String key = all.get(i).recipients();
        return i > 0
                && all.subList(0, i).stream()
                        .noneMatch(index -> index.recipients().equals(key));
    }

    /** The newest snapshot from which all of the retention can be restored, if there is one. */
    private Optional<SnapshotName> oldestKept(List<SnapshotIndex> complete, long nowMillis) {
        long countMin = Math.max(SNAPSHOTS_MIN, keepMillis / intervalMillis);
        for (long i = complete.size() - countMin; i >= 0; i--) {
            SnapshotName name = complete.get((int) i).name();
            if (name.timeMillis() <= nowMillis - keepMillis && !isFirstWithItsKey(complete, (int) i)) {
                return Optional.of(name);
            }
        }
        return Optional.empty();
    }

    private void deleteParts(SnapshotSurvey survey, List<SnapshotName> expired, long position) throws IOException {
        List<SnapshotIndex> kept = survey.readable().stream()
                .filter(index -> !expired.contains(index.name()))
                .toList();
        if (kept.size() + expired.size() < survey.names().size()) {
            // An index that cannot be read may be one of a newer release, and need any part.
            return;
        }
        Set<String> unused = new TreeSet<>(survey.parts().keySet());
        unused.removeIf(path -> SnapshotIndex.Part.positionOf(path).orElse(position) >= position);
        // The snapshots of an idle group share their position.
        survey.readable().forEach(index -> index.parts().forEach(part -> unused.add(part.path())));
        kept.forEach(index -> index.parts().forEach(part -> unused.remove(part.path())));
        archive.delete(List.copyOf(unused));
    }

    private void deleteLog(long position) throws IOException {
        List<String> paths = new ArrayList<>();
        archive.listLog(0, name -> name.last() <= position && paths.add(name.path()));
        archive.digests().headSet(position, true).forEach(digest -> paths.add(Archive.digestPath(digest)));
        archive.delete(paths);
    }
}
