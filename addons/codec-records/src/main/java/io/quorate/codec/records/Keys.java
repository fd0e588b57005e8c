package io.quorate.codec.records;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a set or a map, and their order.
 *
 * <p>In a command or a result, keys are written sorted, so that equal values have equal bytes. In a snapshot, a
 * restored replica must go on to iterate as the others do, also over keys that it adds later. So there the declared
 * class says how the collection orders its keys, and they are written as they come.
 *
 * @param declared the declared class of the set or map
 */
record Keys(ValueType type, Class<?> keyClass, Class<?> declared, boolean isOfSnapshot) {

    /** Writes a set's element or a map's entry. */
    interface ItemWriter<E> {
        void write(E item, FieldWriter.Fields key) throws IOException;
    }

    /** The keys that are sorted by their values. All others are sorted by their bytes. */
    private static final Set<Class<?>> SORTED_BY_VALUE = Set.of(String.class, Long.class, Integer.class);

    private record Encoded<E>(Bytes key, E item) {}

    static boolean isSorted(Class<?> type) {
        return SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type);
    }

    /** Begins the shape of the set or map. The same keys iterate differently in a sorted one. */
    String shapePrefix() {
        return isSorted(declared) || declared == EnumSet.class || declared == EnumMap.class ? "sorted" : "";
    }

    <E> void write(
            FieldWriter out,
            Object collection,
            Collection<E> items,
            Function<E, @Nullable Object> keyOf,
            ItemWriter<E> writer)
            throws IOException {
        checkIsRestorable(collection);
        Collection<E> ordered = items;
        if (!isOfSnapshot && items.size() > 1) {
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

    /** Checks that a set or a map behaves like the one that a reader creates for it. */
    void checkIsRestorable(Object collection) {
        if (isSorted(declared)) {
            Comparator<?> comparator = collection instanceof SortedSet<?> set
                    ? set.comparator()
                    : ((SortedMap<?, ?>) collection).comparator();
            if (comparator != null && !comparator.equals(Comparator.naturalOrder())) {
                throw new CodecException("a comparator cannot be stored; let the keys implement Comparable instead");
            }
        }
        if (isOfSnapshot && !collection.getClass().getName().startsWith("java.")) {
            throw new CodecException("what the class " + collection.getClass().getName()
                    + " adds would be lost in a load; use a class of the JDK, and move that code into execute");
        }
        if (isOfSnapshot && collection instanceof LinkedHashMap<?, ?> map && isInAccessOrder(map)) {
            throw new CodecException(
                    "the order of access would be lost in a load; use the order of insertion, and putLast");
        }
    }

    /** No method tells it, so this reads the first key, and puts that back if it has moved. */
    private static <K, V> boolean isInAccessOrder(SequencedMap<K, V> map) {
        if (map.size() < 2) {
            return false;
        }
        K first = map.sequencedKeySet().getFirst();
        V value = map.get(first);
        boolean hasMoved = !Objects.equals(first, map.sequencedKeySet().getFirst());
        if (hasMoved) {
            map.putFirst(first, value);
        }
        return hasMoved;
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
        // A map's key is within the group of its entry.
        int groups = Map.class.isAssignableFrom(declared) ? 1 : 0;
        for (E item : items) {
            sorted.add(new Encoded<>(out.preview(groups, to -> Elements.write(to, type, keyOf.apply(item))), item));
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

    // The keys of an EnumSet are of an enum.
    @SuppressWarnings({"unchecked", "rawtypes"})
    Set<@Nullable Object> newSet() {
        if (declared == EnumSet.class) {
            return EnumSet.noneOf((Class) keyClass);
        }
        return isSorted(declared) ? new TreeSet<>() : new LinkedHashSet<>();
    }

    // The keys of an EnumMap are of an enum.
    @SuppressWarnings({"unchecked", "rawtypes"})
    Map<@Nullable Object, @Nullable Object> newMap() {
        if (declared == EnumMap.class) {
            return new EnumMap(keyClass);
        }
        return isSorted(declared) ? new TreeMap<>() : new LinkedHashMap<>();
    }

    /** Keys of a result may differ only in components that this version skips. */
    static void checkIsNew(boolean isNew, FieldReader in) {
        if (!isNew && !in.skipsNewer) {
            throw new CodecException("a key occurs twice");
        }
    }
}
