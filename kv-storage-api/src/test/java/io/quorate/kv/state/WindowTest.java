package io.quorate.kv.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A window of many segments beside a plain list of its writes. */
class WindowTest {

    private record Made(long version, long incarnation, Bytes key, Bytes image) {

        static Made of(Write write) {
            return new Made(write.version(), write.incarnation(), write.key(), write.image());
        }
    }

    private final Random random = new Random(1);
    private final List<Made> made = new ArrayList<>();
    private Window window = Window.EMPTY;

    private Bytes key() {
        return Bytes.utf8(Integer.toString(random.nextInt(30_000), 7));
    }

    private void add(int count, int imageBytes) {
        for (int i = 0; i < count; i++) {
            Made write = new Made(
                    made.size() + 1,
                    random.nextInt(3),
                    key(),
                    Layout.number(made.size()).concat(Bytes.wrap(new byte[imageBytes])));
            made.add(write);
            VersionRecord record = new VersionRecord(
                    List.of(new VersionRecord.WrittenKey("any", write.incarnation(), write.key())), List.of(), 0);
            window = window.add(write.version(), record, Write.Kind.DEFERRED, List.of(write.image()));
        }
    }

    @Test
    void findsTheWritesOfEachKey() {
        add(60_000, 0);
        add(2, 5 << 20);
        add(1_000, 30);

        made.stream()
                .collect(Collectors.groupingBy(write -> List.of(write.incarnation(), write.key())))
                .values()
                .forEach(writes -> {
                    Made first = writes.get(0);
                    assertThat(window.writes(first.incarnation(), first.key()))
                            .map(Made::of)
                            .isEqualTo(writes);
                    assertThat(window.newestThrough(first.version() - 1, first.incarnation(), first.key()))
                            .isNull();
                    writes.forEach(
                            write -> assertThat(window.newestThrough(write.version(), write.incarnation(), write.key()))
                                    .extracting(Made::of)
                                    .isEqualTo(write));
                });
        assertThat(window.newest(3, key())).isNull();
    }

    @Test
    void listsTheKeysOfARangeInBothDirectionsWhileItGrows() {
        for (int round = 0; round < 60; round++) {
            add(random.nextInt(round % 2 == 0 ? 3 : 3_000), 0);
            Bytes begin = key();
            Bytes end = begin.concat(Bytes.utf8("9"));
            boolean reverse = random.nextBoolean();
            boolean ends = random.nextBoolean();
            WindowKeys keys =
                    window.keys(0, 1, new KeyRange("any", begin, ends ? Optional.of(end) : Optional.empty()), reverse);

            assertThat(Stream.generate(keys::next).takeWhile(Objects::nonNull).toList())
                    .isEqualTo(made.stream()
                            .filter(write -> write.incarnation() == 1)
                            .map(Made::key)
                            .filter(key -> key.compareTo(begin) >= 0 && (!ends || key.compareTo(end) < 0))
                            .distinct()
                            .sorted(reverse ? Comparator.reverseOrder() : Comparator.naturalOrder())
                            .toList());
        }
    }

    @Test
    void dropsOnlyWritesAtOrBelowAVersion() {
        add(100_000, 0);

        Window rest = window.dropThrough(70_000);

        assertThat(rest.droppedThrough()).isBetween(35_000L, 70_000L);
        List<Made> left = new ArrayList<>();
        rest.forEachAbove(0, write -> left.add(Made.of(write)));
        assertThat(left).isEqualTo(made.subList((int) rest.droppedThrough(), made.size()));
    }
}
