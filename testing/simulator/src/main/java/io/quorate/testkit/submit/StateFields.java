package io.quorate.testkit.submit;

import io.quorate.api.Bytes;
import io.quorate.api.GroupContext;
import io.quorate.api.TransactionalStateMachine;
import io.quorate.api.TypedStateMachine;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The contents of an object, as text for each of its fields, so that states can be compared without an {@code equals}
 * method. The order in sets and maps is ignored. So are static and transient fields, and objects of the JDK that have
 * no value, such as locks.
 *
 * @param canonicalHash the hash of the state's canonical form; 0 if it has none
 */
record StateFields(SortedMap<String, String> byName, int canonicalHash) {

    private static final int SHOWN_MAX = 120;

    /** Stands for bytes that are not UTF-8. */
    private static final int REPLACEMENT_CHARACTER = 0xFFFD;

    static StateFields of(Object state) {
        SortedMap<String, String> byName = new TreeMap<>();
        Set<Object> path = Collections.newSetFromMap(new IdentityHashMap<>());
        if (isOfJdk(state.getClass()) || state instanceof Bytes || isProtobuf(state.getClass())) {
            byName.put("value", text(state, path));
        } else {
            path.add(state);
            addFields(state, byName, path);
        }
        return new StateFields(byName, 0);
    }

    StateFields withCanonicalHash(int hash) {
        return new StateFields(byName, hash);
    }

    /** Describes the first field in which the other state differs. */
    Optional<String> differenceTo(StateFields other) {
        return fieldThatDiffersIn(other)
                .map(name -> "field '" + name + "' is " + contrast(other.textOf(name), textOf(name)))
                .or(() -> canonicalHash == other.canonicalHash
                        ? Optional.empty()
                        : Optional.of(
                                byName.isEmpty()
                                        ? "the store has other data"
                                        : "writeCanonical writes other bytes for the same fields"));
    }

    /** The name of the first field in which the other state differs. */
    Optional<String> fieldThatDiffersIn(StateFields other) {
        return byName.keySet().stream().filter(name -> !hasSame(name, other)).findFirst();
    }

    boolean hasSame(String name, StateFields other) {
        return Objects.equals(byName.get(name), other.byName.get(name));
    }

    private String textOf(String name) {
        return byName.getOrDefault(name, "missing");
    }

    /** Shows two different encodings, as text if both are that. */
    static String contrast(Bytes actual, Bytes expected) {
        boolean areText = (actual.toUtf8() + expected.toUtf8())
                .chars()
                .noneMatch(c -> Character.isISOControl(c) || c == REPLACEMENT_CHARACTER);
        return areText
                ? contrast("'" + actual.toUtf8() + "'", "'" + expected.toUtf8() + "'")
                : contrast(actual.toHex(), expected.toHex());
    }

    /** Shows two texts, and of long ones the part in which they begin to differ. */
    private static String contrast(String actual, String expected) {
        int from = Arrays.mismatch(actual.toCharArray(), expected.toCharArray()) - SHOWN_MAX / 2;
        return from <= 0
                ? shortened(actual) + " instead of " + shortened(expected)
                : "…" + shortened(actual.substring(from)) + " instead of …" + shortened(expected.substring(from));
    }

    /** Shows a value by its {@code toString}, or by its contents if it has none of its own. */
    static String show(@Nullable Object value) {
        String own = String.valueOf(value);
        return shortened(
                value != null && own.startsWith(value.getClass().getName() + "@")
                        ? text(value, Collections.newSetFromMap(new IdentityHashMap<>()))
                        : own.strip().replaceAll("\\s*\n\\s*", " "));
    }

    private static String shortened(String text) {
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…";
    }

    private static boolean isOfJdk(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        return type.isArray() || loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }

    private static void addFields(Object object, Map<String, String> byName, Set<Object> path) {
        for (Class<?> type = object.getClass();
                !isOfJdk(type) && type != TypedStateMachine.class && type != TransactionalStateMachine.class;
                type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                int modifiers = field.getModifiers();
                if (!Modifier.isStatic(modifiers) && !Modifier.isTransient(modifiers) && !field.isSynthetic()) {
                    byName.putIfAbsent(field.getName(), text(read(field, object), path));
                }
            }
        }
    }

    private static @Nullable Object read(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException | InaccessibleObjectException e) {
            throw new IllegalArgumentException(
                    field + " cannot be read; open its package, or name the state with 'comparing'", e);
        }
    }

    /**
     * Describes a value as text.
     *
     * @param path the objects that contain {@code value}, to detect cycles
     */
    private static String text(@Nullable Object value, Set<Object> path) {
        if (value == null) {
            return "null";
        }
        if (!path.add(value)) {
            return "(cycle)";
        }
        String text = contents(value, path);
        path.remove(value);
        return text;
    }

    private static String contents(Object value, Set<Object> path) {
        if (value instanceof Bytes bytes) {
            return bytes.toHex();
        }
        if (value instanceof GroupContext) {
            return "";
        }
        if (value instanceof Map<?, ?> map) {
            return join(map.entrySet().stream()
                    .map(entry -> text(entry.getKey(), path) + "=" + text(entry.getValue(), path))
                    .sorted());
        }
        if (value instanceof Collection<?> items) {
            Stream<String> texts = items.stream().map(item -> text(item, path));
            boolean isUnordered = items instanceof Set || items instanceof PriorityQueue;
            return join(isUnordered ? texts.sorted() : texts);
        }
        if (value.getClass().isArray()) {
            return join(IntStream.range(0, Array.getLength(value)).mapToObj(i -> text(Array.get(value, i), path)));
        }
        if (value instanceof Optional<?> optional) {
            return text(optional.orElse(null), path);
        }
        if (value instanceof AtomicReference<?> reference) {
            return text(reference.get(), path);
        }
        return isOfJdk(value.getClass()) || value instanceof Enum ? textOfValue(value) : textOfObject(value, path);
    }

    private static String textOfValue(Object value) {
        String text = String.valueOf(value);
        boolean hasNoValue =
                value instanceof Path || text.startsWith(value.getClass().getName() + "@");
        return hasNoValue ? "" : text;
    }

    private static String textOfObject(Object value, Set<Object> path) {
        // Describe a Protobuf message by its toString(): its fields include a cached size and hash,
        // which may differ between equal messages.
        if (isProtobuf(value.getClass())) {
            return String.valueOf(value);
        }
        if (value.getClass().isSynthetic()) {
            return "";
        }
        Map<String, String> fields = new TreeMap<>();
        addFields(value, fields, path);
        return fields.toString();
    }

    private static boolean isProtobuf(@Nullable Class<?> type) {
        return type != null && (type.getName().startsWith("com.google.protobuf.") || isProtobuf(type.getSuperclass()));
    }

    private static String join(Stream<String> texts) {
        return texts.collect(Collectors.joining(", ", "[", "]"));
    }
}
