package io.quorate.testkit.skew;

import java.io.IOException;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.lang.invoke.MethodHandles;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.management.JMException;
import org.jspecify.annotations.Nullable;

/**
 * Redirects reads of the clocks, and of the order of immutable collections, to {@link Hooks}: in the classes that are
 * loaded, and in all later ones. Of the JDK, only the classes for dates are redirected, so that its locks and executors
 * keep the real time.
 */
final class Redirection implements ClassFileTransformer {

    /** This package has only interfaces, so opening it lays nothing bare. */
    private static final Class<?> NEIGHBOUR_OF_HOOKS = Supplier.class;

    private static final String HOOKS = "java/util/function/QuorateSkewHooks";
    private static final String SYSTEM = "java/lang/System";
    private static final String COLLECTIONS = "java/util/ImmutableCollections";

    private static final String[] OF_JDK = {
        "java/time/",
        "java/util/Calendar",
        "java/util/Date",
        "java/util/GregorianCalendar",
        "java/util/JapaneseImperialCalendar",
        "sun/util/locale/provider/CalendarProviderImpl",
        "java/util/ImmutableCollections$Set",
        "java/util/ImmutableCollections$Map"
    };

    private static final String[] NEVER = {"io/quorate/api/", "io/quorate/support/", "io/quorate/testkit/"};

    private Redirection() {}

    /** Redirects the JVM's classes unless that has been done, and returns the copy of the hooks. */
    static Class<?> install()
            throws IOException, JMException, ReflectiveOperationException, UnmodifiableClassException {
        try {
            return Class.forName(HOOKS.replace('/', '.'), true, null);
        } catch (ClassNotFoundException notYet) {
            Instrumentation jvm = Agent.load();
            Class<?> hooks = defineHooks(jvm);
            jvm.addTransformer(new Redirection(), true);
            redirectLoaded(jvm);
            return hooks;
        }
    }

    private static Class<?> defineHooks(Instrumentation jvm) throws IOException, IllegalAccessException {
        Map<String, Set<Module>> opens =
                Map.of(NEIGHBOUR_OF_HOOKS.getPackageName(), Set.of(Redirection.class.getModule()));
        jvm.redefineModule(Object.class.getModule(), Set.of(), Map.of(), opens, Set.of(), Map.of());
        MethodHandles.Lookup inside = MethodHandles.privateLookupIn(NEIGHBOUR_OF_HOOKS, MethodHandles.lookup());
        return inside.ensureInitialized(inside.defineClass(ClassFile.renamed(Hooks.class, HOOKS)));
    }

    private static void redirectLoaded(Instrumentation jvm) throws UnmodifiableClassException {
        List<Class<?>> loaded = Arrays.asList(jvm.getAllLoadedClasses());
        Class<?>[] changing = loaded.stream()
                .filter(type -> jvm.isModifiableClass(type) && changes(type))
                .toArray(Class<?>[]::new);
        try {
            jvm.retransformClasses(changing);
        } catch (LinkageError | InternalError someCannotBeLinked) {
            for (Class<?> type : changing) {
                try {
                    jvm.retransformClasses(type);
                } catch (LinkageError | InternalError e) {
                    // An application's class that cannot be linked never runs either.
                    if (isOfJdk(type.getClassLoader())) {
                        throw e;
                    }
                }
            }
        }
    }

    private static boolean changes(Class<?> type) {
        String name = ClassFile.nameOf(type);
        try {
            return isEligible(type.getClassLoader(), name) && redirected(name, ClassFile.of(type)) != null;
        } catch (IOException | IllegalArgumentException unreadable) {
            return false;
        }
    }

    // This runs while any class is loaded, so it uses no lambda, which would load further ones.
    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            @Nullable String name,
            @Nullable Class<?> redefined,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        return name != null && isEligible(loader, name) ? redirected(name, bytes) : null;
    }

    private static boolean isEligible(@Nullable ClassLoader loader, String name) {
        return isOfJdk(loader) ? startsWithAny(name, OF_JDK) : !startsWithAny(name, NEVER);
    }

    private static boolean isOfJdk(@Nullable ClassLoader loader) {
        return loader == null || loader.equals(ClassLoader.getPlatformClassLoader());
    }

    private static boolean startsWithAny(String name, String[] prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Returns null if the class needs no change. */
    private static byte @Nullable [] redirected(String name, byte[] bytes) {
        ClassFile file = new ClassFile(bytes);
        boolean isChanged = file.redirectMethod(SYSTEM, "currentTimeMillis", HOOKS);
        isChanged |= file.redirectMethod(SYSTEM, "nanoTime", HOOKS);
        if (name.startsWith("java/time/")) {
            isChanged |= file.redirectMethod("jdk/internal/misc/VM", "getNanoTimeAdjustment", HOOKS);
        }
        if (name.startsWith(COLLECTIONS)) {
            isChanged |= file.redirectField(COLLECTIONS, "REVERSE", HOOKS, "isReversed");
            if (name.endsWith("Iterator")) {
                isChanged |= file.redirectField(COLLECTIONS, "SALT32L", HOOKS, "salt");
            }
        }
        return isChanged ? file.toBytes() : null;
    }
}
