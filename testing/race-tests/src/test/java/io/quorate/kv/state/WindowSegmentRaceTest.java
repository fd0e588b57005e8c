package io.quorate.kv.state;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Arrays;

class WindowSegmentRaceTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");

    @RaceTest({
        @Planted(
                in = WindowSegment.class,
                right = "data.put(begin, key);",
                wrong = "size.setRelease(index + 1); data.put(begin, key);"),
        @Planted(in = KeyOrder.class, right = "synchronized int[] current()", wrong = "int[] current()")
    })
    void aReaderFindsOnlyCompleteWrites() {
        explore(100, () -> {
            WindowSegment segment = WindowSegment.first(0, HeapRegion::new);
            segment.add(1, 0, B, Write.Kind.DEFERRED, B);
            concurrently(
                    () -> {
                        segment.add(2, 0, A, Write.Kind.DEFERRED, A);
                        segment.add(3, 0, B, Write.Kind.DEFERRED, B);
                    },
                    () -> read(segment),
                    () -> read(segment));
            check(Arrays.equals(segment.sortedKeys(), new int[] {1, 0}), "each key once, in order");
        });
    }

    private static void read(WindowSegment segment) {
        int size = segment.size();
        check(segment.version(size - 1) == size, "a counted write is complete");
        int newest = segment.newest(KeyHash.of(0, B), 0, B);
        check(newest == 2 || (newest == 0 && size < 3), "the newest write is found");
        check(segment.image(newest).equals(B) && segment.version(newest) == newest + 1, "it is complete");
        check(segment.sortedKeys().length >= Math.min(size, 2), "no key is missing");
    }
}
