package io.quorate.codec.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.DayOfWeek;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SnapshotCodecTest {

    record State(Map<String, Long> map, Set<DayOfWeek> set) {}

    private static final SnapshotCodec<State> STATE = SnapshotCodec.of(State.class);

    private static <T> byte[] save(SnapshotCodec<T> codec, T state) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        codec.save(state, new DataOutputStream(out));
        return out.toByteArray();
    }

    private static DataInputStream input(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }

    @Test
    void aLoadedStateGoesOnInTheOrderOfTheSavedOne() throws IOException {
        for (State saved : List.of(
                new State(new TreeMap<>(), new TreeSet<>()),
                new State(new LinkedHashMap<>(), new LinkedHashSet<>()),
                new State(new HashMap<>(), EnumSet.noneOf(DayOfWeek.class)))) {
            add(saved, "z", DayOfWeek.SUNDAY);
            add(saved, "b", DayOfWeek.MONDAY);
            State loaded = STATE.load(input(save(STATE, saved)));

            add(saved, "m", DayOfWeek.FRIDAY);
            add(loaded, "m", DayOfWeek.FRIDAY);

            assertThat(loaded.toString()).isEqualTo(saved.toString());
            assertThat(save(STATE, loaded)).isEqualTo(save(STATE, saved));
        }
    }

    private static void add(State state, String key, DayOfWeek day) {
        state.map().put(key, 1L);
        state.set().add(day);
    }

    @Test
    void equalHashTablesHaveEqualBytes() throws IOException {
        Map<String, Long> map = Map.of("a", 1L, "q", 2L, "Z", 3L, "zz", 4L);
        Map<String, Long> large = new HashMap<>(4_096);
        large.putAll(map);

        assertThat(save(STATE, new State(large, null)))
                .isEqualTo(save(STATE, new State(new HashMap<>(map), null)))
                .isEqualTo(save(STATE, new State(map, null)));
    }

    @Test
    void loadsTheDeclaredClasses() throws IOException {
        record Exact(LinkedHashMap<String, Long> linked, EnumMap<DayOfWeek, Long> days, Deque<String> queue) {}
        SnapshotCodec<Exact> codec = SnapshotCodec.of(Exact.class);
        Exact saved = new Exact(
                new LinkedHashMap<>(Map.of("a", 1L)),
                new EnumMap<>(Map.of(DayOfWeek.MONDAY, 2L)),
                new ArrayDeque<>(List.of("b", "a")));

        assertThat(codec.load(input(save(codec, saved))).toString()).isEqualTo(saved.toString());
    }

    @Test
    void refusesAComparator() {
        State state = new State(new TreeMap<>(Collections.reverseOrder()), null);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> save(STATE, state))
                .withMessageStartingWith("State.map: a comparator cannot be stored");
    }

    @Test
    void readsNothingBeyondItsStateAndRefusesLess() throws IOException {
        State state = new State(Map.of("k".repeat(200_000), 1L), Set.of());
        byte[] saved = save(STATE, state);
        DataInputStream followed = input(Arrays.copyOf(saved, saved.length + 3));

        assertThat(STATE.load(followed)).isEqualTo(state);
        assertThat(followed.available()).isEqualTo(3);
        assertThatIOException().isThrownBy(() -> STATE.load(input(Arrays.copyOf(saved, saved.length - 1))));
    }

    @StoredAs("State")
    record Next(
            Map<String, Long> map,
            Set<DayOfWeek> set,
            @Since(2) SortedSet<String> blocked) {}

    @Test
    void oldCodeLoadsANewStateUntilANewComponentIsSet() throws IOException {
        SnapshotCodec<Next> codec = SnapshotCodec.of(Next.class);
        byte[] old = save(STATE, new State(Map.of("a", 1L), Set.of()));
        Next next = codec.load(input(old));

        assertThat(save(codec, next)).isEqualTo(old);
        next.blocked().add("x");
        assertThatIOException()
                .isThrownBy(() -> STATE.load(input(save(codec, next))))
                .withMessageContaining("a newer version has written it");
    }

    @Test
    void aNewSetMustDeclareItsOrder() {
        record Vague(@Since(2) Set<String> blocked) {}

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SnapshotCodec.of(Vague.class))
                .withMessageContaining("Vague.blocked")
                .withMessageContaining("declare it as a SortedSet");
    }
}
