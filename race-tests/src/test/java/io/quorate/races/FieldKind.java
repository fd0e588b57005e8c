package io.quorate.races;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;

/** What it means if two threads access a field. */
enum FieldKind {
    FINAL,
    VOLATILE,
    /** A plain field of the product, on which a data race is a fault. */
    PRODUCT,
    /** A field of a collection that is not thread-safe; as {@link #PRODUCT} if that uses it. */
    COLLECTION,
    /** Any other, such as those of tests and of lock-free code. */
    UNCHECKED;

    /** Caches that any thread may fill, since all compute the same: those of maps. */
    private static final Set<String> VIEWS = Set.of("keySet", "values", "entrySet");

    /** As {@link #VIEWS}: that of a generated message. */
    private static final String MEMO = "memoizedIsInitialized";

    static FieldKind of(Class<?> type, String name) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    return of(field);
                }
            }
        }
        return UNCHECKED;
    }

    private static FieldKind of(Field field) {
        Class<?> owner = field.getDeclaringClass();
        if (Modifier.isFinal(field.getModifiers())) {
            return FINAL;
        }
        if (Modifier.isVolatile(field.getModifiers())) {
            return VOLATILE;
        }
        if (owner.getPackageName().equals("java.util")) {
            return VIEWS.contains(field.getName()) ? UNCHECKED : COLLECTION;
        }
        return isOfProduct(owner.getName()) && !field.getName().equals(MEMO) ? PRODUCT : UNCHECKED;
    }

    /** Whether a data race is a fault, if the current thread has just met it. */
    boolean forbidsRace() {
        return this == PRODUCT || (this == COLLECTION && isOfProduct(callerOfJdk()));
    }

    private static String callerOfJdk() {
        return Arrays.stream(new Throwable().getStackTrace())
                .map(StackTraceElement::getClassName)
                .dropWhile(name -> !name.startsWith("java.util."))
                .dropWhile(name -> name.startsWith("java."))
                .findFirst()
                .orElse("");
    }

    private static boolean isOfProduct(String className) {
        return Agent.isUnderTest(className)
                && !Files.exists(
                        Path.of("target/test-classes", className.replace('.', '/') + ".class"));
    }
}
