package io.quorate.codec.records;

import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A type without variables or wildcards. What the source leaves open is its bound, usually {@code Object}.
 *
 * @param arguments one for each type parameter of the class
 */
record Declared(Class<?> raw, List<Declared> arguments) {

    static Declared of(Class<?> raw) {
        return new Declared(
                raw,
                Arrays.stream(raw.getTypeParameters())
                        .map(variable -> variable.getBounds()[0] instanceof Class<?> bound
                                        && bound.getTypeParameters().length == 0
                                ? of(bound)
                                : of(Object.class))
                        .toList());
    }

    Declared argument(int index) {
        return arguments.get(index);
    }

    /** A type as it occurs in the source of this one. */
    Declared resolve(Type type) {
        return switch (type) {
            case Class<?> plain -> of(plain);
            case ParameterizedType generic ->
                new Declared(
                        (Class<?>) generic.getRawType(),
                        Arrays.stream(generic.getActualTypeArguments())
                                .map(this::resolve)
                                .toList());
            case WildcardType wildcard -> resolve(wildcard.getUpperBounds()[0]);
            case GenericArrayType array ->
                of(resolve(array.getGenericComponentType()).raw.arrayType());
            default -> {
                int index = List.<Type>of(raw.getTypeParameters()).indexOf(type);
                yield index < 0 ? of(Object.class) : argument(index);
            }
        };
    }

    /** This type as one of its supertypes; null if it is none. */
    @Nullable
    Declared as(Class<?> ancestor) {
        if (raw == ancestor) {
            return this;
        }
        for (Type parent : parentsOf(raw)) {
            Declared found = resolve(parent).as(ancestor);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    /** A direct subclass, with the arguments that it passes on to this type. */
    Declared subtype(Class<?> child) {
        List<TypeVariable<?>> variables = List.of(child.getTypeParameters());
        List<Declared> bound = new ArrayList<>(of(child).arguments);
        for (Type parent : parentsOf(child)) {
            if (parent instanceof ParameterizedType generic && raw.equals(generic.getRawType())) {
                Type[] passed = generic.getActualTypeArguments();
                for (int i = 0; i < passed.length; i++) {
                    if (passed[i] instanceof TypeVariable<?> variable && argument(i).raw != Object.class) {
                        bound.set(variables.indexOf(variable), argument(i));
                    }
                }
            }
        }
        return new Declared(child, List.copyOf(bound));
    }

    private static List<Type> parentsOf(Class<?> type) {
        List<Type> parents = new ArrayList<>(List.of(type.getGenericInterfaces()));
        if (type.getGenericSuperclass() != null) {
            parents.add(type.getGenericSuperclass());
        }
        return parents;
    }

    @Override
    public String toString() {
        return arguments.isEmpty()
                ? raw.getSimpleName()
                : arguments.stream()
                        .map(Declared::toString)
                        .collect(Collectors.joining(", ", raw.getSimpleName() + "<", ">"));
    }
}
