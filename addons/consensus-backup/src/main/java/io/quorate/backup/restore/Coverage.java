package io.quorate.backup.restore;

import io.quorate.backup.archive.Archive;
import io.quorate.backup.archive.SnapshotIndex;
import io.quorate.backup.archive.SnapshotName;
import io.quorate.backup.archive.SnapshotSurvey;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/**
 * The states that an archive can restore. They are judged by the names and sizes of objects, so they need no key.
 *
 * @param ranges the oldest first
 * @param lastPosition that of the last command in the log, which may lie beyond a gap; or 0
 */
public record Coverage(List<Range> ranges, long lastPosition) {

    /** The log may follow a snapshot this much later. */
    private static final long LOG_DELAY_MILLIS = 60_000;

    /** The state of a snapshot, and each later one up to a gap or the end. */
    public record Range(long firstPosition, long firstMillis, long lastPosition, long lastMillis) {}

    /** Commands without a gap: all after one position, up to another. */
    private record Stretch(long after, long last, long lastMillis) {}

    public static Coverage of(Archive archive, SnapshotSurvey survey) throws IOException {
        Deque<Stretch> stretches = stretchesIn(archive);
        Deque<Range> ranges = new ArrayDeque<>();
        for (SnapshotIndex index : survey.complete()) {
            Range next = from(index.name(), stretches);
            Range last = ranges.peekLast();
            if (last != null && index.lastCommand() <= last.lastPosition()) {
                ranges.removeLast();
                next = new Range(
                        last.firstPosition(),
                        last.firstMillis(),
                        next.lastPosition(),
                        Math.max(last.lastMillis(), next.lastMillis()));
            }
            ranges.add(next);
        }
        return new Coverage(
                List.copyOf(ranges),
                stretches.isEmpty() ? 0 : stretches.getLast().last());
    }

    private static Range from(SnapshotName snapshot, Collection<Stretch> stretches) {
        long position = snapshot.position();
        long millis = snapshot.timeMillis();
        return stretches.stream()
                .filter(stretch -> stretch.after() <= position && position < stretch.last())
                .map(stretch -> new Range(position, millis, stretch.last(), Math.max(millis, stretch.lastMillis())))
                .findFirst()
                .orElse(new Range(position, millis, position, millis));
    }

    private static Deque<Stretch> stretchesIn(Archive archive) throws IOException {
        Deque<Stretch> stretches = new ArrayDeque<>();
        archive.listLog(0, name -> {
            long after = name.after();
            while (!stretches.isEmpty() && stretches.getLast().last() >= after) {
                after = Math.min(after, stretches.removeLast().after());
            }
            return stretches.add(new Stretch(after, name.last(), name.timeMillis()));
        });
        return stretches;
    }

    public boolean has(long position) {
        return ranges.stream().anyMatch(range -> range.firstPosition() <= position && position <= range.lastPosition());
    }

    /** A sentence for each gap that is not over by a position. */
    public List<String> gapsAfter(long position, long nowMillis) {
        List<String> gaps = new ArrayList<>();
        for (int i = 0; i < ranges.size(); i++) {
            Range range = ranges.get(i);
            String gap = "the log has a gap after position %s, of %s"
                    .formatted(range.lastPosition(), Instant.ofEpochMilli(range.lastMillis()));
            Range next = i + 1 < ranges.size() ? ranges.get(i + 1) : null;
            if (next == null && lastPosition > range.lastPosition()) {
                gaps.add(gap + "; nothing later can be restored");
            } else if (next != null && next.firstPosition() > position && !isStillFollowing(next, nowMillis)) {
                gaps.add(gap + "; states can be restored again from " + Instant.ofEpochMilli(next.firstMillis()));
            }
        }
        return gaps;
    }

    private boolean isStillFollowing(Range snapshot, long nowMillis) {
        return lastPosition < snapshot.firstPosition()
                && snapshot.equals(ranges.get(ranges.size() - 1))
                && nowMillis - snapshot.firstMillis() < LOG_DELAY_MILLIS;
    }
}
