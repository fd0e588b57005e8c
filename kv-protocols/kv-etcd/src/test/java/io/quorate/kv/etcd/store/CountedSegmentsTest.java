package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.program.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Remembered counts against a set of keys, for random spans and changes. */
class CountedSegmentsTest {

    private final Random random = new Random(1);
    private final TreeSet<Bytes> keys = new TreeSet<>();
    private CountedSegments known = new CountedSegments();
    private long reused;

    private Bytes anyKey() {
        return Bytes.utf8(Integer.toString(1_000 + random.nextInt(2_000)));
    }

    /** Counts as the program does, in at most five segments of eight keys. */
    private List<Result.Segment> read(KeySpan span) {
        List<Bytes> rows = keys.stream().filter(span::contains).toList();
        List<Result.Segment> segments = new ArrayList<>();
        for (int first = 0; segments.size() < 5; first += 8) {
            if (first + 8 >= rows.size()) {
                segments.add(new Result.Segment(span.end(), rows.size() - first));
                break;
            }
            segments.add(new Result.Segment(rows.get(first + 8), 8));
        }
        return segments;
    }

    private long count(KeySpan span) {
        Optional<CountedSegments.Stretch> stretch = known.startOf(span);
        List<Result.Segment> parts;
        if (stretch.isPresent()) {
            parts = List.of(
                    new Result.Segment(stretch.get().end(), stretch.get().count()));
            reused += stretch.get().count();
        } else {
            parts = read(known.gapIn(span));
            known.add(span.key(), parts);
        }
        Bytes end = parts.get(parts.size() - 1).end();
        return parts.stream().mapToLong(Result.Segment::count).sum()
                + (end.equals(span.end()) ? 0 : count(span.from(end)));
    }

    @Test
    void countsAreRightWhateverWasCountedBefore() {
        for (int i = 0; i < 2_000; i++) {
            Bytes key = anyKey();
            boolean isNew = keys.add(key) || !keys.remove(key);
            known = isNew ? known.with(List.of(key), List.of()) : known.with(List.of(), List.of(key));
            known = i % 300 == 0 ? new CountedSegments() : known;
            KeySpan span = new KeySpan(anyKey(), random.nextInt(5) == 0 ? KeySpan.NO_END : anyKey());
            if (span.contains(span.key())) {
                assertThat(count(span))
                        .isEqualTo(keys.stream().filter(span::contains).count());
            }
        }
        assertThat(reused).isGreaterThan(100_000);
    }
}
