package io.quorate.backup.restore;

import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.archive.SnapshotSurvey;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * States that can be restored: that of a snapshot, and each later one up to a gap or the end. It is
 * judged by the names and sizes of objects, so it needs no key.
 */
public record RestorableRange(
        long firstPosition, long firstMillis, long lastPosition, long lastMillis) {

    /** Commands without a gap: all after one position, up to another. */
    private record Stretch(long after, long last, long lastMillis) {}

    /** The ranges of an archive, the oldest first. */
    public static List<RestorableRange> allIn(Archive archive, SnapshotSurvey survey)
            throws IOException {
        Collection<Stretch> stretches = stretchesIn(archive);
        Deque<RestorableRange> ranges = new ArrayDeque<>();
        for (SnapshotIndex index : survey.complete()) {
            RestorableRange next = from(index.name(), stretches);
            RestorableRange last = ranges.peekLast();
            if (last != null && next.firstPosition() <= last.lastPosition()) {
                ranges.removeLast();
                next =
                        new RestorableRange(
                                last.firstPosition(),
                                last.firstMillis(),
                                next.lastPosition(),
                                Math.max(last.lastMillis(), next.lastMillis()));
            }
            ranges.add(next);
        }
        return List.copyOf(ranges);
    }

    private static RestorableRange from(SnapshotName snapshot, Collection<Stretch> stretches) {
        long position = snapshot.position();
        long millis = snapshot.timeMillis();
        return stretches.stream()
                .filter(stretch -> stretch.after() <= position && position < stretch.last())
                .map(
                        stretch ->
                                new RestorableRange(
                                        position,
                                        millis,
                                        stretch.last(),
                                        Math.max(millis, stretch.lastMillis())))
                .findFirst()
                .orElse(new RestorableRange(position, millis, position, millis));
    }

    private static Collection<Stretch> stretchesIn(Archive archive) throws IOException {
        Deque<Stretch> stretches = new ArrayDeque<>();
        archive.listLog(
                0,
                name -> {
                    long after = name.after();
                    while (!stretches.isEmpty() && stretches.getLast().last() >= after) {
                        after = Math.min(after, stretches.removeLast().after());
                    }
                    return stretches.add(new Stretch(after, name.last(), name.timeMillis()));
                });
        return stretches;
    }
}
