package io.quorate.codec.records;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * How a record, or a data class or object of Kotlin, is taken apart and put together. Kotlin's classes are recognized
 * by what its compiler generates, so none of its libraries is needed.
 *
 * @param fields in the order of the constructor's parameters
 * @param getters one for each field
 */
record Layout(List<Field> fields, List<MethodHandle> getters, MethodHandle constructor) {

    /** Accessible members need no more, and this module need not read the application's. */
    private static final MethodHandles.Lookup LOOKUP = MethodHandles.publicLookup();

    static boolean exists(Class<?> type) {
        return type.isRecord() || (isKotlin(type) && (propertiesOf(type) > 0 || isObject(type)));
    }

    static Layout of(Class<?> type) {
        try {
            if (type.isRecord()) {
                return ofRecord(type);
            }
            if (isObject(type)) {
                // The field is still null if the object's initializer has led to the making of this codec.
                MethodHandle instance = LOOKUP.unreflectGetter(open(type.getDeclaredField("INSTANCE"), type));
                return new Layout(List.of(), List.of(), instance);
            }
            return ofDataClass(type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot find the components of " + type.getName() + ": " + e, e);
        }
    }

    private static Layout ofRecord(Class<?> type) throws ReflectiveOperationException {
        List<Field> fields = new ArrayList<>();
        List<MethodHandle> getters = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            fields.add(type.getDeclaredField(component.getName()));
            getters.add(LOOKUP.unreflect(open(component.getAccessor(), type)));
        }
        return new Layout(fields, getters, constructorOf(type, fields));
    }

    /** The fields of the primary constructor's properties come first, in its order. */
    private static Layout ofDataClass(Class<?> type) throws ReflectiveOperationException {
        int properties = propertiesOf(type);
        List<Field> fields = new ArrayList<>();
        List<MethodHandle> getters = new ArrayList<>();
        for (Field field : type.getDeclaredFields()) {
            int modifiers = field.getModifiers();
            if (Modifier.isStatic(modifiers) || field.isSynthetic()) {
                continue;
            }
            if (fields.size() < properties) {
                fields.add(field);
                getters.add(LOOKUP.unreflectGetter(open(field, type)));
            } else if (!Modifier.isFinal(modifiers) && !Modifier.isTransient(modifiers)) {
                throw new IllegalArgumentException(Label.of(field).place()
                        + " would not be stored; move it into the primary constructor, or mark it @Transient");
            }
        }
        return new Layout(fields, getters, constructorOf(type, fields));
    }

    private static MethodHandle constructorOf(Class<?> type, List<Field> fields) throws ReflectiveOperationException {
        Class<?>[] parameters = fields.stream().map(Field::getType).toArray(Class<?>[]::new);
        return LOOKUP.unreflectConstructor(open(type.getDeclaredConstructor(parameters), type))
                .asFixedArity();
    }

    private static <M extends AccessibleObject> M open(M member, Class<?> type) {
        if (!member.trySetAccessible()) {
            throw new IllegalArgumentException("%s is not accessible; add 'opens %s;' to the module %s"
                    .formatted(
                            type.getSimpleName(),
                            type.getPackageName(),
                            type.getModule().getName()));
        }
        return member;
    }

    private static boolean isKotlin(Class<?> type) {
        return Arrays.stream(type.getDeclaredAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }

    private static boolean isObject(Class<?> type) {
        return Arrays.stream(type.getDeclaredFields())
                .anyMatch(field -> field.getName().equals("INSTANCE") && field.getType() == type);
    }

    /** The number of a data class's properties; 0 for another class. */
    private static int propertiesOf(Class<?> type) {
        // The compiler appends to the names of methods that are internal, or that involve a value class.
        List<String> names = Arrays.stream(type.getDeclaredMethods())
                .filter(method -> !method.isBridge())
                .map(Method::getName)
                .map(name -> name.replaceFirst("[-$].*", ""))
                .toList();
        int count = 0;
        while (names.contains("component" + (count + 1))) {
            count++;
        }
        return names.contains("copy") ? count : 0;
    }
}
