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
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class SnapshotCodecTest {

    record State(SortedMap<String, Long> map, LinkedHashSet<String> set) {}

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
        State saved = new State(new TreeMap<>(), new LinkedHashSet<>());
        add(saved, "r");
        add(saved, "b");
        State loaded = STATE.load(input(save(STATE, saved)));

        add(saved, "q");
        add(loaded, "q");

        assertThat(loaded.map().keySet()).containsExactly("b", "q", "r");
        assertThat(loaded.set()).containsExactly("r", "b", "q");
        assertThat(save(STATE, loaded)).isEqualTo(save(STATE, saved));
    }

    private static void add(State state, String key) {
        state.map().put(key, 1L);
        state.set().add(key);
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
    void refusesAComparatorOfASetThatIsLeftOut() {
        Next state = new Next(null, null, new TreeSet<>(String.CASE_INSENSITIVE_ORDER));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> save(SnapshotCodec.of(Next.class), state))
                .withMessageStartingWith("Next.blocked: a comparator cannot be stored");
    }

    @Test
    void refusesALinkedMapThatIsBoundedOrInTheOrderOfAccess() {
        record Recent(LinkedHashMap<String, Long> map) {}
        SnapshotCodec<Recent> codec = SnapshotCodec.of(Recent.class);
        Recent bounded = new Recent(new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
                return size() > 10;
            }
        });
        Recent accessed = new Recent(new LinkedHashMap<>(16, 0.75f, true));
        accessed.map().put("b", 1L);
        accessed.map().put("a", 2L);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> save(codec, bounded))
                .withMessageContaining("use a class of the JDK");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> save(codec, accessed))
                .withMessageContaining("order of access");
        assertThat(accessed.map().keySet()).containsExactly("b", "a");
    }

    @Test
    void readsNothingBeyondItsStateAndRefusesLess() throws IOException {
        State state = new State(new TreeMap<>(Map.of("k".repeat(200_000), 1L)), null);
        byte[] saved = save(STATE, state);
        DataInputStream followed = input(Arrays.copyOf(saved, saved.length + 3));

        assertThat(STATE.load(followed)).isEqualTo(state);
        assertThat(followed.available()).isEqualTo(3);
        assertThatIOException().isThrownBy(() -> STATE.load(input(Arrays.copyOf(saved, saved.length - 1))));
    }

    @StoredAs("State")
    record Next(
            SortedMap<String, Long> map,
            LinkedHashSet<String> set,
            @Since(2) SortedSet<String> blocked) {}

    @Test
    void oldCodeLoadsANewStateUntilANewComponentIsSet() throws IOException {
        SnapshotCodec<Next> codec = SnapshotCodec.of(Next.class);
        byte[] old = save(STATE, new State(new TreeMap<>(Map.of("a", 1L)), null));
        Next next = codec.load(input(old));

        assertThat(save(codec, next)).isEqualTo(old);
        next.blocked().add("x");
        assertThatIOException()
                .isThrownBy(() -> STATE.load(input(save(codec, next))))
                .withMessageContaining("a newer version has written it");
    }

    @Test
    void eachSetAndMapMustDeclareItsOrder() {
        record Vague(Map<String, Long> counts) {}
        record Order(Set<String> seats) {}
        record Within(List<Order> orders) {}

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SnapshotCodec.of(Vague.class))
                .withMessageContainingAll("Vague.counts", "Declare it as a SortedMap");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SnapshotCodec.of(Within.class))
                .withMessageContainingAll("Order.seats", "Declare it as a SortedSet");
    }
}
