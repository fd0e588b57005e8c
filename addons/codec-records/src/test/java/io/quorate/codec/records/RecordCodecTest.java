package io.quorate.codec.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.api.Bytes;
import io.quorate.api.Codec;
import io.quorate.api.Command;
import java.time.DayOfWeek;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RecordCodecTest {

    sealed interface Shop<R> extends Command<R> {}

    sealed interface Admin<R> extends Shop<R> {}

    record Reserve(String seat, int count) implements Shop<Outcome<Order>> {
        Reserve {
            if (count < 1) {
                throw new IllegalArgumentException("at least one");
            }
        }
    }

    record Orders() implements Shop<List<Order>> {}

    record Names() implements Shop<List<String>> {}

    record Find(long id) implements Shop<Optional<Order>> {}

    record Totals() implements Admin<Map<String, Long>> {}

    record Close() implements Admin<Void> {}

    enum Switch implements Admin<Boolean> {
        ON,
        OFF {}
    }

    record Order(long id) {}

    sealed interface Outcome<T> {}

    record Done<T>(T value) implements Outcome<T> {}

    record SoldOut<T>() implements Outcome<T> {}

    private static final RecordCodec<Shop<?>> SHOP = RecordCodec.of(Shop.class);

    private static <T> T again(Codec<T> codec, T value) {
        return codec.decode(codec.encode(value));
    }

    @Test
    void decodesEachKindOfANestedHierarchy() {
        for (Shop<?> command :
                List.<Shop<?>>of(new Reserve("A7", 2), new Orders(), new Close(), Switch.ON, Switch.OFF)) {
            assertThat(again(SHOP, command)).isEqualTo(command);
        }
    }

    @Test
    void decodesEachDeclaredResult() {
        Order order = new Order(7);
        for (Object result : List.of(
                new Done<>(order),
                new SoldOut<>(),
                List.of(order),
                List.of("one"),
                List.of(),
                Optional.of(order),
                Optional.empty(),
                Map.of("b", 2L, "a", 1L),
                true)) {
            assertThat(again(SHOP.results(), result)).isEqualTo(result);
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> SHOP.results().encode(1.5))
                .withMessage("java.lang.Double is no kind of the results of Shop");
    }

    @Test
    void aFurtherCommandChangesNoResult() {
        Codec<Object> alone = RecordCodec.of(Orders.class).results();

        for (Object result : List.of(List.of(), List.of(new Order(1)))) {
            assertThat(SHOP.results().encode(result)).isEqualTo(alone.encode(result));
        }
    }

    @Test
    void codesArgumentsAndAnswers() {
        assertThat(again(RecordCodec.listOf(Order.class), Arrays.asList(new Order(1), null, new Order(2))))
                .containsExactly(new Order(1), null, new Order(2));
        assertThat(again(RecordCodec.optionalOf(Order.class), Optional.empty())).isEmpty();
        assertThat(again(RecordCodec.mapOf(String.class, Long.class), Map.of("a", 1L)))
                .containsEntry("a", 1L);
        assertThat(again(RecordCodec.of(DayOfWeek.class), DayOfWeek.MONDAY)).isEqualTo(DayOfWeek.MONDAY);
    }

    record Resolved(Outcome<Order> outcome, Done<List<? extends Order>> done) {}

    @Test
    void resolvesTypeArguments() {
        Resolved value = new Resolved(new Done<>(new Order(1)), new Done<>(List.of(new Order(2))));

        assertThat(again(RecordCodec.of(Resolved.class), value)).isEqualTo(value);
    }

    record Bag(Set<String> names, Set<DayOfWeek> days, Map<Set<Order>, Set<Long>> nested) {}

    @Test
    void equalSetsAndMapsHaveEqualBytesAndOneOrder() {
        RecordCodec<Bag> codec = RecordCodec.of(Bag.class);
        Set<Bytes> encodings = new HashSet<>();
        Set<String> decoded = new HashSet<>();
        for (int seed = 0; seed < 20; seed++) {
            Random random = new Random(seed);
            Map<Set<Order>, Set<Long>> nested = new LinkedHashMap<>();
            for (long id : shuffled(random, 1L, 2L, 3L)) {
                nested.put(shuffled(random, new Order(id), new Order(-id)), shuffled(random, id, -1L, 300L));
            }
            Set<String> names = shuffled(random, "b", "q", "ab");
            Bag bag = new Bag(
                    seed == 0 ? new TreeSet<>(names).reversed() : names, shuffled(random, DayOfWeek.values()), nested);
            encodings.add(codec.encode(bag));
            decoded.add(again(codec, bag).toString());
            assertThat(again(codec, bag)).isEqualTo(bag);
            assertThat(again(codec, bag).names()).containsExactly("ab", "b", "q");
            assertThat(again(codec, bag).days()).map(DayOfWeek::getValue).containsExactly(1, 3, 5, 7, 4, 2, 6);
        }
        assertThat(encodings).hasSize(1);
        assertThat(decoded).hasSize(1);
    }

    record Copying(String how, Set<String> set, Map<String, String> map) {
        Copying {
            switch (how) {
                case "set" -> set = Set.copyOf(set);
                case "view" -> set = Collections.unmodifiableSet(new HashSet<>(set));
                case "map" -> map = Map.copyOf(map);
                default -> {
                    set = Collections.unmodifiableSet(new LinkedHashSet<>(set));
                    map = Collections.unmodifiableMap(new LinkedHashMap<>(map));
                }
            }
        }
    }

    @Test
    void refusesACommandWhoseConstructorLosesTheOrder() {
        RecordCodec<Copying> codec = RecordCodec.of(Copying.class);
        for (String how : List.of("set", "view", "map")) {
            Copying copying = new Copying(how, Set.of("a"), Map.of("a", ""));

            assertThatIllegalArgumentException()
                    .isThrownBy(() -> again(codec, copying))
                    .withMessageContainingAll("Copying.", "without a defined order", "Drop the copy");
            assertThat(codec.decodeResult(codec.encode(copying))).isEqualTo(copying);
        }
        assertThat(again(codec, new Copying("ordered", Set.of("q", "b"), Map.of("a", "")))
                        .set())
                .containsExactly("b", "q");
    }

    /** The default method makes the initializer of the enum run that of the interface first. */
    sealed interface Signal {
        RecordCodec<Signal> CODEC = RecordCodec.of(Signal.class);

        default Bytes encoded() {
            return CODEC.encode(this);
        }
    }

    enum Light implements Signal {
        RED
    }

    @Test
    void anEnumsInitializerMayMakeItsCodec() {
        Bytes red = Light.RED.encoded();

        assertThat(Signal.CODEC.decode(red)).isEqualTo(Light.RED);
    }

    @SafeVarargs
    private static <T> Set<T> shuffled(Random random, T... elements) {
        List<T> list = new ArrayList<>();
        for (T element : elements) {
            list.add(element);
        }
        Collections.shuffle(list, random);
        return new LinkedHashSet<>(list);
    }

    record Measure(double plain, Double boxed, float narrow) {}

    @Test
    void allNaNsAreAlikeAndZerosAreNot() {
        RecordCodec<Measure> codec = RecordCodec.of(Measure.class);
        double other = Double.longBitsToDouble(0x7ff8_0000_0000_0001L);

        assertThat(codec.encode(new Measure(other, other, Float.intBitsToFloat(0x7fc0_0001))))
                .isEqualTo(codec.encode(new Measure(Double.NaN, Double.NaN, Float.NaN)));
        assertThat(again(codec, new Measure(-0.0, -0.0, -0.0f))).isEqualTo(new Measure(-0.0, -0.0, -0.0f));
    }

    @Test
    void keepsHalfOfASurrogatePair() {
        for (String seat : List.of("a😀".substring(0, 2), "😀".substring(1), "😀", "\uFFFD", "")) {
            assertThat(again(SHOP, new Reserve(seat, 1))).isEqualTo(new Reserve(seat, 1));
        }
    }

    @Test
    void keepsALetterOutsideAsciiAtEachPlace() {
        // The low bytes of the last two are ASCII, and the last one is half of a pair.
        for (String letter : List.of("\u0080", "é", "Ł", "😀".substring(1))) {
            for (int before = 0; before < 24; before++) {
                for (int after = 0; after < 24; after++) {
                    Reserve command = new Reserve("a".repeat(before) + letter + "a".repeat(after), 1);
                    assertThat(again(SHOP, command)).isEqualTo(command);
                }
            }
        }
    }

    record Gaps(String text, List<String> list, Set<String> set, Map<String, String> map, Optional<String> optional) {}

    @Test
    void keepsNulls() {
        RecordCodec<Gaps> codec = RecordCodec.of(Gaps.class);
        Gaps inside = new Gaps(
                "",
                Arrays.asList(null, "a", null),
                new HashSet<>(Arrays.asList("a", null)),
                Collections.singletonMap(null, null),
                Optional.of(""));
        Gaps outside = new Gaps(null, null, null, null, Optional.empty());

        assertThat(again(codec, inside)).isEqualTo(inside);
        assertThat(again(codec, outside)).isEqualTo(outside);
    }

    record Tree(List<Tree> children) {}

    @Test
    void refusesAValueThatContainsItself() {
        Tree tree = new Tree(new ArrayList<>());
        tree.children().add(tree);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordCodec.of(Tree.class).encode(tree))
                .withMessageContaining("nested more than 200 levels");
    }

    record Ranked(SortedSet<String> names) {}

    @Test
    void refusesAComparatorThatItWouldLose() {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> RecordCodec.of(Ranked.class).encode(new Ranked(new TreeSet<>(Comparator.reverseOrder()))))
                .withMessageStartingWith("Ranked.names: a comparator cannot be stored");
    }

    @Test
    void refusesTypesWhenTheCodecIsMade() {
        record Old(List<Date> days) {}
        record Table(List<String[]> rows) {}
        record Loose(Object value) {}
        record Open(Shape shape) {}
        record Zoned(ZonedDateTime at) {}
        record Linked(LinkedHashSet<String> names) {}
        record Unsorted(SortedSet<Order> orders) {}
        record ByArray(Set<byte[]> keys) {}
        record Twice(int one, @StoredAs("one") int other) {}
        record Early(@Since(0) int count) {}

        assertRefused(Old.class, "Old.days cannot be stored with the type Date: use a record");
        assertRefused(Loose.class, "Loose.value cannot be stored with the type Object: name its type");
        assertRefused(Open.class, "Open.shape cannot be stored with the type Shape: make it sealed");
        assertRefused(Zoned.class, "use an OffsetDateTime");
        assertRefused(Table.class, "Table.rows cannot be stored with the type String[]: use a List");
        assertRefused(Linked.class, "its order would be lost");
        assertRefused(Unsorted.class, "implement Comparable");
        assertRefused(ByArray.class, "use Bytes");
        assertRefused(Twice.class, "Twice.one and Twice.other would be stored alike");
        assertRefused(Early.class, "Early.count has @Since(0)");
        assertRefused(Namesakes.class, "would be stored alike");
    }

    interface Shape {}

    sealed interface Namesakes {
        record Same() implements Namesakes {}

        @StoredAs("Same")
        record Other() implements Namesakes {}
    }

    private static void assertRefused(Class<?> type, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> RecordCodec.of(type))
                .withMessageContaining(message);
    }

    @Test
    void refusesResultsThatAreNotDeclaredOrCannotBeStored() {
        record When() implements Command<List<Date>> {}

        assertThatIllegalArgumentException()
                .isThrownBy(RecordCodec.of(Order.class)::results)
                .withMessage("Order declares no result; let it implement Command<R>");
        assertThatIllegalArgumentException()
                .isThrownBy(RecordCodec.of(When.class)::results)
                .withMessageStartingWith("the result of When cannot be stored with the type Date");
    }

    @Test
    void runsTheConstructorsChecks() {
        @StoredAs("Reserve")
        record Unchecked(String seat, int count) {}
        Bytes none = RecordCodec.of(Unchecked.class).encode(new Unchecked("A7", 0));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> SHOP.decode(none))
                .withMessage("Reserve: java.lang.IllegalArgumentException: at least one");
    }
}
