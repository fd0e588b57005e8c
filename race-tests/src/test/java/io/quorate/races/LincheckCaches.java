package io.quorate.races;

import java.lang.reflect.Field;
import java.util.Map;

/**
 * Lincheck finds classes by name, and caches their instrumented code by name. While this is open, a
 * name may stand for a reloaded class. If a new Lincheck has further caches, no planted race is
 * found.
 */
final class LincheckCaches implements AutoCloseable {

    private final Map<String, Class<?>> classes =
            field("org.jetbrains.lincheck.util.ClassCache", "cache");
    private final Map<Object, Map<String, byte[]>> codeByMode =
            field(
                    "org.jetbrains.lincheck.jvm.agent.LincheckClassFileTransformer",
                    "transformedClassesCachesByMode");

    LincheckCaches() throws ReflectiveOperationException {
        forgetProduct();
    }

    void prefer(Class<?> reloaded) {
        classes.put(reloaded.getName(), reloaded);
    }

    @Override
    public void close() {
        forgetProduct();
    }

    private void forgetProduct() {
        classes.keySet().removeIf(LincheckCaches::isOfProduct);
        codeByMode.values().forEach(code -> code.keySet().removeIf(LincheckCaches::isOfProduct));
    }

    static boolean isOfProduct(String className) {
        return className.startsWith("io.quorate.");
    }

    @SuppressWarnings("unchecked")
    private static <K, V> Map<K, V> field(String className, String name)
            throws ReflectiveOperationException {
        Field field = Class.forName(className).getDeclaredField(name);
        field.setAccessible(true);
        return (Map<K, V>) field.get(null);
    }
}
