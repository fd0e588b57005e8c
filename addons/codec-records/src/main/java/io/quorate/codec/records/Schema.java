package io.quorate.codec.records;

import io.quorate.api.Command;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Makes the {@link ValueType}s of all that a type may contain, and refuses what cannot be stored faithfully. */
final class Schema {

    private static final Set<Class<?>> LISTS = Set.of(List.class, ArrayList.class);
    private static final Set<Class<?>> DEQUES = Set.of(Deque.class, ArrayDeque.class);

    /** The sets and maps that leave their order to the instance. */
    private static final Set<Class<?>> OF_ANY_ORDER =
            Set.of(Set.class, HashSet.class, SequencedSet.class, Map.class, HashMap.class, SequencedMap.class);

    /** The sets and maps that promise an order which their {@code equals} ignores. */
    private static final Set<Class<?>> SEQUENCED =
            Set.of(SequencedSet.class, LinkedHashSet.class, SequencedMap.class, LinkedHashMap.class);

    private static final Set<Class<?>> OF_NATURAL_ORDER = Set.of(
            SortedSet.class,
            NavigableSet.class,
            TreeSet.class,
            EnumSet.class,
            SortedMap.class,
            NavigableMap.class,
            TreeMap.class,
            EnumMap.class);

    private static final Set<Class<?>> RESULT_CONTAINERS = Set.of(List.class, Set.class, Map.class, Optional.class);

    /** Stands for any of the declared results. */
    private static final class AnyResult {}

    private record Kind(Declared type, int since) {}

    private final boolean isOfSnapshot;
    private final Map<Declared, ValueType> known = new HashMap<>();
    private final List<Runnable> links = new ArrayList<>();

    private Schema(boolean isOfSnapshot) {
        this.isOfSnapshot = isOfSnapshot;
    }

    static UnionType ofValue(Declared type) {
        return new Schema(false).root(type);
    }

    static UnionType ofSnapshot(Declared type) {
        return new Schema(true).root(type);
    }

    /** The union of what the kinds of a type declare through {@link Command}. */
    static UnionType ofResults(Declared commands) {
        Schema schema = new Schema(false);
        UnionType results = schema.newUnion("the results of " + commands.raw().getSimpleName());
        schema.known.put(Declared.of(AnyResult.class), results);
        for (Kind kind : kindsOf(commands, 0)) {
            String name = kind.type.raw().getSimpleName();
            Declared command = kind.type.as(Command.class);
            if (command == null) {
                throw new IllegalArgumentException(name + " declares no result; let it implement Command<R>");
            }
            schema.addResult(results, command.argument(0), "the result of " + name);
        }
        schema.links.forEach(Runnable::run);
        return results;
    }

    private UnionType root(Declared type) {
        UnionType root = newUnion(type.raw().getSimpleName());
        addKinds(root, type, "the codec's type");
        links.forEach(Runnable::run);
        return root;
    }

    /**
     * A result does not tell at run time whether it is a {@code List<Order>} or a {@code List<String>}. So the
     * arguments of a generic result are results themselves, each stored with its kind. A new command then changes the
     * bytes of no other result.
     */
    private void addResult(UnionType results, Declared type, String place) {
        Class<?> raw = type.raw();
        if (raw == Void.class) {
            return;
        }
        if ((Collection.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw))
                && !RESULT_CONTAINERS.contains(raw)) {
            throw refusal(place, type, "declare it as a List, a Set or a Map, or put it into a record");
        }
        for (Declared argument : type.arguments()) {
            addResult(results, argument, place);
        }
        List<Declared> anyResults = Collections.nCopies(type.arguments().size(), Declared.of(AnyResult.class));
        addKinds(results, new Declared(raw, anyResults), place);
    }

    private UnionType newUnion(String name) {
        UnionType union = new UnionType(name);
        links.add(union::link);
        return union;
    }

    private void addKinds(UnionType union, Declared type, String place) {
        for (Kind kind : kindsOf(type, 0)) {
            Class<?> raw = kind.type.raw();
            ValueType stored = typeOf(
                    kind.type, isUnion(type.raw()) ? "a kind of " + type.raw().getSimpleName() : place);
            // The name of a class of the JDK is no part of the format. Two results may both be stored as bytes, though.
            String name = stored instanceof RecordType || stored instanceof EnumType
                    ? Label.of(raw).name()
                    : raw == byte[].class ? "array" : "";
            union.add(StandardTypes.boxed(raw), new Label(raw.getTypeName(), name, kind.since), stored);
        }
    }

    private static boolean isUnion(Class<?> type) {
        return type.isSealed()
                && Modifier.isAbstract(type.getModifiers())
                && !type.isEnum()
                && !type.getName().startsWith("java.");
    }

    /** The leaves of a sealed hierarchy, or else the type itself. */
    private static List<Kind> kindsOf(Declared type, int outerSince) {
        int since = Math.max(outerSince, Label.of(type.raw()).since());
        if (!isUnion(type.raw())) {
            return List.of(new Kind(type, since));
        }
        List<Kind> kinds = new ArrayList<>();
        for (Class<?> permitted : type.raw().getPermittedSubclasses()) {
            kinds.addAll(kindsOf(type.subtype(permitted), since));
        }
        return kinds;
    }

    private ValueType typeOf(Declared type, String place) {
        Class<?> raw = type.raw();
        ValueType found = known.getOrDefault(type, StandardTypes.of(raw));
        if (found != null) {
            return found;
        }
        if (raw.isEnum()) {
            return new EnumType(raw);
        }
        if (isUnion(raw)) {
            UnionType union = newUnion(raw.getSimpleName());
            known.put(type, union);
            addKinds(union, type, place);
            return union;
        }
        if (Layout.exists(raw)) {
            return recordOf(type);
        }
        if (raw == Optional.class) {
            return new OptionalType(typeOf(type.argument(0), place));
        }
        if (LISTS.contains(raw) || DEQUES.contains(raw)) {
            return new ListType(typeOf(type.argument(0), place), DEQUES.contains(raw));
        }
        if (OF_ANY_ORDER.contains(raw) || SEQUENCED.contains(raw) || OF_NATURAL_ORDER.contains(raw)) {
            Keys keys = keysOf(type, place);
            return Set.class.isAssignableFrom(raw)
                    ? new SetType(keys)
                    : new MapType(keys, typeOf(type.argument(1), place));
        }
        throw refusal(place, type, wayOut(raw));
    }

    private RecordType recordOf(Declared type) {
        Layout layout = Layout.of(type.raw());
        RecordType record = new RecordType(Label.of(type.raw()), layout);
        known.put(type, record);
        links.add(record::link);
        for (Field field : layout.fields()) {
            Label label = Label.of(field);
            record.add(label, typeOf(type.resolve(field.getGenericType()), label.place()));
        }
        return record;
    }

    private Keys keysOf(Declared type, String place) {
        Class<?> key = type.argument(0).raw();
        String kind = Set.class.isAssignableFrom(type.raw()) ? "Set" : "Map";
        if (isOfSnapshot && OF_ANY_ORDER.contains(type.raw())) {
            throw refusal(
                    place,
                    type,
                    ("it may be a Hash%1$s, which iterates in another order after a load. Declare it as a Sorted%1$s,"
                                    + " or as a LinkedHash%1$s if no command or result contains it")
                            .formatted(kind));
        }
        if (!isOfSnapshot && SEQUENCED.contains(type.raw())) {
            throw refusal(
                    place,
                    type,
                    ("equal values have equal bytes, so its order would be lost. Declare it as a %1$s, or as a"
                                    + " Sorted%1$s if a state contains it too, or use a List")
                            .formatted(kind));
        }
        ValueType stored = typeOf(type.argument(0), place);
        if (key == byte[].class) {
            throw refusal(place, type, "arrays are never equal, so use Bytes as its keys");
        }
        if (Keys.isSorted(type.raw()) && !Comparable.class.isAssignableFrom(key) && key != AnyResult.class) {
            throw refusal(place, type, "a comparator cannot be stored, so let its keys implement Comparable");
        }
        return new Keys(stored, key, type.raw(), isOfSnapshot);
    }

    private static String wayOut(Class<?> type) {
        if (type == ZonedDateTime.class || ZoneId.class.isAssignableFrom(type)) {
            return "the rules of time zones differ between JVMs, so use an OffsetDateTime, or the zone's name";
        }
        if (type.isArray() || Iterable.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            return "use a List, a Deque, a Set or a Map";
        }
        if (type == Object.class) {
            return "name its type, or a sealed interface of the possible types";
        }
        if (Modifier.isAbstract(type.getModifiers()) && !type.getName().startsWith("java.")) {
            return "make it sealed, with records as its kinds";
        }
        return "use a record, a data class, an enum, a sealed interface, a primitive, String, Bytes, BigDecimal, UUID,"
                + " Instant, Duration or LocalDate, or an Optional or a collection of these";
    }

    private static IllegalArgumentException refusal(String place, Declared type, String wayOut) {
        return new IllegalArgumentException(place + " cannot be stored with the type " + type + ": " + wayOut);
    }
}
