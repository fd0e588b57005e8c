package io.quorate.codec.records;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a set or a map, and their order.
 *
 * <p>In a command or a result, keys are sorted, so that equal values have equal bytes. In a snapshot, a restored
 * replica must go on to iterate as the others do, also over keys that it adds later. So a snapshot records how the
 * collection orders its keys, and sorts only those of a hash table, whose order no replica can rely on.
 *
 * @param declared the declared class of the set or map
 */
record Keys(ValueType type, Class<?> keyClass, Class<?> declared, boolean isOfSnapshot) {

    /** How a collection orders its keys. */
    enum Order {
        INSERTION,
        NATURAL,
        NONE
    }

    /** Writes a set's element or a map's entry. */
    interface ItemWriter<E> {
        void write(E item, FieldWriter.Fields key) throws IOException;
    }

    /** The fields that precede the keys of a snapshot's collection, unless it has the order of insertion. */
    private static final int NATURAL_MARK = 3;

    private static final int NONE_MARK = 4;

    /** The keys that are sorted by their values. All others are sorted by their bytes. */
    private static final Set<Class<?>> SORTED_BY_VALUE = Set.of(String.class, Long.class, Integer.class);

    private record Encoded<E>(Bytes key, E item) {}

    static boolean isSorted(Class<?> type) {
        return SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type);
    }

    <E> void write(
            FieldWriter out,
            Object collection,
            Collection<E> items,
            Function<E, @Nullable Object> keyOf,
            ItemWriter<E> writer)
            throws IOException {
        if (isOfSnapshot || isSorted(declared)) {
            checkHasNoComparator(collection);
        }
        Order order = isOfSnapshot ? orderOf(collection) : Order.NONE;
        if (isOfSnapshot && order != Order.INSERTION) {
            Scalar.BOOLEAN.write(out, order == Order.NATURAL ? NATURAL_MARK : NONE_MARK, true);
        }
        Collection<E> ordered = items;
        if (order == Order.NONE && items.size() > 1) {
            if (!areSortedByValue(items, keyOf)) {
                writeByBytes(out, items, keyOf, writer);
                return;
            }
            ordered = sortedByValue(items, keyOf);
        }
        for (E item : ordered) {
            writer.write(item, to -> Elements.write(to, type, keyOf.apply(item)));
        }
    }

    private static void checkHasNoComparator(Object collection) {
        Comparator<?> comparator = switch (collection) {
            case SortedSet<?> set -> set.comparator();
            case SortedMap<?, ?> map -> map.comparator();
            default -> null;
        };
        if (comparator != null && !comparator.equals(Comparator.naturalOrder())) {
            throw new CodecException("a comparator cannot be stored; let the keys implement Comparable instead");
        }
    }

    private static Order orderOf(Object collection) {
        return switch (collection) {
            case SortedSet<?> _, SortedMap<?, ?> _, EnumSet<?> _, EnumMap<?, ?> _ -> Order.NATURAL;
            case LinkedHashSet<?> _, LinkedHashMap<?, ?> _ -> Order.INSERTION;
            case HashSet<?> _, HashMap<?, ?> _, ConcurrentHashMap<?, ?> _, ConcurrentHashMap.KeySetView<?, ?> _ ->
                Order.NONE;
            // Set.of and Map.of iterate differently in each JVM, and have no public class.
            default ->
                collection.getClass().getNestHost().equals(Set.of().getClass().getNestHost())
                        ? Order.NONE
                        : Order.INSERTION;
        };
    }

    private static <E> boolean areSortedByValue(Collection<E> items, Function<E, @Nullable Object> keyOf) {
        Object first = keyOf.apply(items.iterator().next());
        if (first == null || !SORTED_BY_VALUE.contains(first.getClass())) {
            return false;
        }
        for (E item : items) {
            if (!first.getClass().isInstance(keyOf.apply(item))) {
                return false;
            }
        }
        return true;
    }

    // All keys are of one comparable class, and none is null.
    @SuppressWarnings({"unchecked", "NullAway"})
    private static <E> List<E> sortedByValue(Collection<E> items, Function<E, @Nullable Object> keyOf) {
        List<E> sorted = new ArrayList<>(items);
        sorted.sort((one, other) -> ((Comparable<Object>) keyOf.apply(one)).compareTo(keyOf.apply(other)));
        return sorted;
    }

    private <E> void writeByBytes(
            FieldWriter out, Collection<E> items, Function<E, @Nullable Object> keyOf, ItemWriter<E> writer)
            throws IOException {
        List<Encoded<E>> sorted = new ArrayList<>(items.size());
        for (E item : items) {
            sorted.add(new Encoded<>(out.preview(to -> Elements.write(to, type, keyOf.apply(item))), item));
        }
        sorted.sort(Comparator.comparing(Encoded::key));
        Bytes previous = Bytes.EMPTY;
        for (Encoded<E> each : sorted) {
            if (each.key.equals(previous)) {
                throw new CodecException("two keys are stored alike, but are not equal; use Bytes in place of byte[]");
            }
            previous = each.key;
            writer.write(each.item, to -> to.wire.writeRawBytes(each.key.toByteArray()));
        }
    }

    /** Reads the mark that may precede the keys. */
    Order readOrder(FieldReader in) throws IOException {
        int mark = in.number();
        if (!isOfSnapshot || (mark != NATURAL_MARK && mark != NONE_MARK)) {
            return Order.INSERTION;
        }
        Scalar.BOOLEAN.read(in);
        return mark == NATURAL_MARK ? Order.NATURAL : Order.NONE;
    }

    // The keys of an EnumSet are of an enum.
    @SuppressWarnings({"unchecked", "rawtypes"})
    Set<@Nullable Object> newSet(Order order) {
        if (declared == EnumSet.class) {
            return EnumSet.noneOf((Class) keyClass);
        }
        if (isSorted(declared) || (order == Order.NATURAL && declared.isAssignableFrom(TreeSet.class))) {
            return new TreeSet<>();
        }
        return order == Order.NONE && declared.isAssignableFrom(HashSet.class)
                ? new HashSet<>()
                : new LinkedHashSet<>();
    }

    // The keys of an EnumMap are of an enum.
    @SuppressWarnings({"unchecked", "rawtypes"})
    Map<@Nullable Object, @Nullable Object> newMap(Order order) {
        if (declared == EnumMap.class) {
            return new EnumMap(keyClass);
        }
        if (isSorted(declared) || (order == Order.NATURAL && declared.isAssignableFrom(TreeMap.class))) {
            return new TreeMap<>();
        }
        return order == Order.NONE && declared.isAssignableFrom(HashMap.class)
                ? new HashMap<>()
                : new LinkedHashMap<>();
    }

    /** Keys of a result may differ only in components that this version skips. */
    static void checkIsNew(boolean isNew, FieldReader in) {
        if (!isNew && !in.skipsNewer) {
            throw new CodecException("a key occurs twice");
        }
    }
}
