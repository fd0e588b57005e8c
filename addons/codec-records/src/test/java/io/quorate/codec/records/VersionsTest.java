package io.quorate.codec.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.api.Bytes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import org.junit.jupiter.api.Test;

class VersionsTest {

    sealed interface Old {
        enum Speed {
            SLOW,
            FAST
        }

        record Line(String article, String unit) {}

        record Buy(List<Line> lines, Speed speed) implements Old {}
    }

    /** Reorders and renames all that {@link Old} has, and adds to it at every depth. */
    sealed interface New {
        enum Pace {
            @Since(3)
            EXPRESS,
            FAST,
            @StoredAs("SLOW")
            RELAXED
        }

        record Item(
                String unit,
                @Since(4) long discount,
                @StoredAs("article") String name) {}

        @StoredAs("Buy")
        record Order(
                @Since(2) String memo,
                Pace speed,
                List<Item> lines,
                @Since(2) Optional<Integer> floor,
                @Since(5) Map<String, Set<Pace>> options)
                implements New {}

        @Since(6)
        sealed interface Later extends New {}

        record Cancel() implements Later {}
    }

    private static final RecordCodec<Old> OLD = RecordCodec.of(Old.class);
    private static final RecordCodec<New> NEW = RecordCodec.of(New.class);

    private static final Old BUY = new Old.Buy(List.of(new Old.Line("tea", "box")), Old.Speed.SLOW);

    private static New order(String memo, New.Pace pace, long discount) {
        return new New.Order(memo, pace, List.of(new New.Item("box", discount, "tea")), Optional.empty(), Map.of());
    }

    @Test
    void aCommandWithoutNewPartsKeepsItsBytes() {
        New same = order(null, New.Pace.RELAXED, 0);

        assertThat(NEW.encode(same)).isEqualTo(OLD.encode(BUY));
        assertThat(NEW.decode(OLD.encode(BUY))).isEqualTo(same);
        assertThat(NEW.versionRequiredBy(same)).isZero();
    }

    @Test
    void eachNewPartRequiresItsVersionAndIsRefusedByOldCode() {
        assertRequires(2, order("", New.Pace.FAST, 0));
        assertRequires(2, new New.Order(null, null, null, Optional.of(0), Map.of()));
        assertRequires(3, order("memo", New.Pace.EXPRESS, 0));
        assertRequires(4, order(null, New.Pace.FAST, 1));
        assertRequires(5, new New.Order(null, null, null, Optional.empty(), Map.of("", Set.of())));
        assertRequires(6, new New.Cancel());
        assertThat(NEW.newestVersion()).isEqualTo(6);
        assertThat(OLD.newestVersion()).isZero();
    }

    private static void assertRequires(int version, New command) {
        Bytes bytes = NEW.encode(command);
        assertThat(NEW.versionRequiredBy(command)).isEqualTo(version);
        assertThat(NEW.decode(bytes)).isEqualTo(command);
        assertThatIllegalArgumentException().isThrownBy(() -> OLD.decode(bytes)).withMessageContaining("newer version");
    }

    record Node(Map<New.Pace, Optional<Node>> children, Set<New.Item> items) {}

    @Test
    void findsVersionsInKeysValuesAndCycles() {
        RecordCodec<Node> codec = RecordCodec.of(Node.class);
        Node leaf = new Node(Map.of(), Set.of(new New.Item("", 1, "")));

        assertThat(codec.versionRequiredBy(new Node(Map.of(New.Pace.EXPRESS, Optional.empty()), null)))
                .isEqualTo(3);
        assertThat(codec.versionRequiredBy(new Node(Map.of(New.Pace.FAST, Optional.of(leaf)), null)))
                .isEqualTo(4);
    }

    @Test
    void anUndeclaredChangeIsNeverMisread() {
        record Inserted(String article, String batch, String unit) {}
        record Renamed(String name, String unit) {}
        record Retyped(Bytes article, String unit) {}
        @StoredAs("Buy")
        record One(List<Inserted> lines, Old.Speed speed) {}
        @StoredAs("Buy")
        record Two(List<Renamed> lines, Old.Speed speed) {}
        @StoredAs("Buy")
        record Three(List<Retyped> lines, Old.Speed speed) {}

        for (Class<?> changed : List.of(One.class, Two.class, Three.class)) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> RecordCodec.of(changed).decode(OLD.encode(BUY)))
                    .withMessageContaining(changed.getSimpleName() + " had other components")
                    .withMessageContaining("A new component needs @Since");
        }
    }

    @Test
    void aBoxOrAnOrderCannotChangeUnnoticed() {
        record Plain(@Since(2) int count) {}
        @StoredAs("Plain")
        record Boxed(@Since(2) Integer count) {}
        record Any(Set<String> set) {}
        @StoredAs("Any")
        record Sorted(SortedSet<String> set) {}

        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordCodec.of(Boxed.class)
                        .decode(RecordCodec.of(Plain.class).encode(new Plain(1))))
                .withMessageContaining("has another type");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordCodec.of(Sorted.class)
                        .decode(RecordCodec.of(Any.class).encode(new Any(Set.of()))))
                .withMessageContaining("had other components");
    }

    @Test
    void refusesAFieldThatIsPresentButUnset() {
        record Job(@Since(2) int priority, @Since(2) List<Integer> tags) {}
        RecordCodec<Job> codec = RecordCodec.of(Job.class);
        // Each has a root tag and a field's tag of five bytes, and then the value.
        Bytes number = codec.encode(new Job(1, List.of()));
        Bytes list = codec.encode(new Job(0, List.of(1)));

        for (Bytes unset : List.of(
                number.slice(0, 10).concat(Bytes.wrap(new byte[1])).concat(number.slice(11, number.size())),
                list.slice(0, 10).concat(list.slice(12, list.size())))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> codec.decode(unset))
                    .withMessageContaining("must be left out");
            assertThat(codec.decodeResult(unset)).isEqualTo(new Job(0, List.of()));
        }
    }

    sealed interface Twice {
        sealed interface Early extends Twice {}

        @Since(2)
        sealed interface Late extends Twice {}

        record Both() implements Early, Late {}
    }

    @Test
    void refusesAKindWhoseInterfacesDisagreeOnItsVersion() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordCodec.of(Twice.class))
                .withMessageContaining("Both is a kind of Twice through interfaces of different versions");
    }

    @Test
    void anOlderCallerSkipsTheNewComponentsOfAResult() {
        @StoredAs("Buy")
        record Between(
                List<Old.Line> lines,
                Old.Speed speed,
                @Since(2) Optional<Integer> floor) {}
        Bytes result = NEW.encode(new New.Order(
                "memo",
                New.Pace.RELAXED,
                List.of(new New.Item("box", 9, "tea")),
                Optional.of(3),
                Map.of("", Set.of())));

        assertThat(OLD.decodeResult(result)).isEqualTo(BUY);
        assertThat(RecordCodec.of(Between.class).decodeResult(result).floor()).contains(3);
    }
}
