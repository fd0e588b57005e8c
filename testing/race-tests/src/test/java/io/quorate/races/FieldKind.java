package io.quorate.races;

import io.quorate.testing.mutant.MutantClassLoader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/** What it means if two threads access a field. */
enum FieldKind {
    FINAL,
    VOLATILE,
    /** A plain field of the product, on which a data race is a fault. */
    PRODUCT,
    /** Any other, such as those of tests and of lock-free code. */
    UNCHECKED;

    private static final Map<String, Map<String, FieldKind>> BY_CLASS_NAME = new HashMap<>();

    static FieldKind of(Class<?> type, String name) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            FieldKind kind = declaredIn(each).get(name);
            if (kind != null) {
                return kind;
            }
        }
        return UNCHECKED;
    }

    /** Reads the class file, since reflection would load and instrument the type of each field. */
    private static Map<String, FieldKind> declaredIn(Class<?> type) {
        if (type.getClassLoader() instanceof MutantClassLoader mutant && mutant.hasChanged(type)) {
            return Arrays.stream(type.getDeclaredFields())
                    .collect(Collectors.toMap(Field::getName, field -> of(type, field.getModifiers())));
        }
        return BY_CLASS_NAME.computeIfAbsent(type.getName(), name -> readFields(type));
    }

    private static Map<String, FieldKind> readFields(Class<?> type) {
        if (type.isHidden()) {
            return Map.of();
        }
        ClassNode parsed = new ClassNode();
        try (InputStream in = type.getResourceAsStream("/" + Type.getInternalName(type) + ".class")) {
            new ClassReader(in).accept(parsed, ClassReader.SKIP_CODE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return parsed.fields.stream().collect(Collectors.toMap(field -> field.name, field -> of(type, field.access)));
    }

    private static FieldKind of(Class<?> owner, int modifiers) {
        if (Modifier.isFinal(modifiers)) {
            return FINAL;
        }
        if (Modifier.isVolatile(modifiers)) {
            return VOLATILE;
        }
        return Agent.isOfProduct(owner.getName()) ? PRODUCT : UNCHECKED;
    }
}
