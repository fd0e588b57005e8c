package io.quorate.codec.records;

import static java.lang.invoke.MethodType.methodType;

import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/**
 * A record: a group of its {@link Component}s, in the order of their numbers.
 *
 * <p>A record may contain itself, so it is made in steps: it is created, gets its parts, and is linked once all types
 * have theirs. Linking joins the components and the constructor into one method handle for each direction, which runs
 * without reflection or arrays of arguments.
 */
final class RecordType implements ValueType {

    /** A component that has no number yet. */
    private record Part(Label label, ValueType type) {}

    private final Label label;
    private final Layout layout;

    /** In the order of the constructor's parameters. */
    private final List<Part> parts = new ArrayList<>();

    /** The components that may require a version. */
    private List<Component> versioned = List.of();

    /** The components that are sets or maps. */
    private Component[] keyed = {};

    private MethodHandle reader = MethodHandles.empty(methodType(Object.class, FieldReader.class));
    private MethodHandle writer = MethodHandles.empty(methodType(void.class, FieldWriter.class, Object.class));

    RecordType(Label label, Layout layout) {
        this.label = label;
        this.layout = layout;
    }

    void add(Label component, ValueType type) {
        for (Part part : parts) {
            if (part.label.name().equals(component.name())) {
                throw part.label.clashWith(component);
            }
        }
        parts.add(new Part(component, type));
    }

    void link() {
        List<Component> declared = components();
        List<Component> stored = declared.stream()
                .sorted(Comparator.comparingInt(Component::number))
                .toList();
        versioned = stored.stream()
                .filter(each -> each.since() > 0 || each.type().newestVersion(new HashSet<>()) > 0)
                .toList();
        keyed = stored.stream()
                .filter(each -> each.type() instanceof SetType || each.type() instanceof MapType)
                .toArray(Component[]::new);
        for (Component component : stored.reversed()) {
            writer = MethodHandles.foldArguments(writer, component.writer());
        }
        // Filters run from left to right, so the constructor's parameters are first put into the stored order.
        List<MethodHandle> readers = stored.stream().map(Component::reader).toList();
        MethodType sorted = methodType(
                Object.class,
                readers.stream().map(each -> each.type().returnType()).toArray(Class<?>[]::new));
        MethodHandle create = MethodHandles.permuteArguments(
                layout.constructor().asType(layout.constructor().type().changeReturnType(Object.class)),
                sorted,
                declared.stream().mapToInt(stored::indexOf).toArray());
        create = MethodHandles.filterArguments(create, 0, readers.toArray(MethodHandle[]::new));
        reader = MethodHandles.permuteArguments(create, reader.type(), new int[stored.size()]);
    }

    private List<Component> components() {
        List<Part> originals = originals();
        Map<Integer, Label> taken = new HashMap<>();
        List<Component> components = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            Part part = parts.get(i);
            Class<?> raw = layout.fields().get(i).getType();
            // A missing field is zero for a primitive and null for its box, so the two must not pass for each other.
            int number = part.label.since() == 0
                    ? originals.indexOf(part) + 1
                    : FieldNumbers.of(part.label.name(), part.type.shape(List.of()) + (raw.isPrimitive() ? "!" : ""));
            Label other = taken.put(number, part.label);
            if (other != null) {
                throw other.clashWith(part.label);
            }
            components.add(new Component(
                    part.label.place(),
                    number,
                    part.label.since(),
                    part.type,
                    layout.getters().get(i).asType(methodType(raw, Object.class)),
                    raw.isPrimitive() ? Array.get(Array.newInstance(raw, 1), 0) : null));
        }
        return components;
    }

    /** The components without {@link Since}, in the order of their names. */
    private List<Part> originals() {
        return parts.stream()
                .filter(part -> part.label.since() == 0)
                .sorted(Comparator.comparing(part -> part.label.name()))
                .toList();
    }

    @Override
    public void write(FieldWriter out, int number, Object value) throws IOException {
        out.enter(number);
        try {
            writer.invokeExact(out, value);
        } catch (IOException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw CodecException.at(label.place(), e);
        }
        out.leave(number);
    }

    @Override
    public Object read(FieldReader in) throws IOException {
        try {
            int end = in.enter();
            Object value = (Object) reader.invokeExact(in);
            in.leave(end);
            if (!in.skipsNewer) {
                for (Component component : keyed) {
                    component.checkOrderIn(value);
                }
            }
            return value;
        } catch (IOException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw CodecException.at(label.place(), e);
        }
    }

    @Override
    public String shape(List<RecordType> enclosing) {
        if (enclosing.contains(this)) {
            return "^" + (enclosing.size() - enclosing.indexOf(this));
        }
        List<RecordType> path = new ArrayList<>(enclosing);
        path.add(this);
        StringJoiner shape = new StringJoiner(",", "{", "}");
        for (Part part : originals()) {
            shape.add(part.label.name() + ":" + part.type.shape(path));
        }
        return shape.toString();
    }

    @Override
    public int versionOf(Object value) {
        int version = label.since();
        for (Component component : versioned) {
            version = Math.max(version, component.versionIn(value));
        }
        return version;
    }

    @Override
    public int newestVersion(Set<ValueType> seen) {
        int version = label.since();
        if (seen.add(this)) {
            for (Part part : parts) {
                version = Math.max(version, Math.max(part.label.since(), part.type.newestVersion(seen)));
            }
        }
        return version;
    }
}
