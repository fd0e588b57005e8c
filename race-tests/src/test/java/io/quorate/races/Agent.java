package io.quorate.races;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.lincheck.jvm.agent.InstrumentationMode;
import org.jetbrains.lincheck.jvm.agent.LincheckClassFileTransformer;
import org.jetbrains.lincheck.jvm.agent.LincheckInstrumentation;

/**
 * Lincheck's Java agent, which stays installed: restoring the classes after each test takes longer
 * than the test. It instruments the product and its tests when they are loaded, and other classes
 * when a scenario first uses them.
 */
final class Agent {

    private static final LincheckInstrumentation LINCHECK = LincheckInstrumentation.INSTANCE;

    private Agent() {}

    static synchronized void install() {
        if (LINCHECK.isInitialized()) {
            return;
        }
        // Logging would add its own steps and locks to each schedule.
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        LINCHECK.attachJavaAgentDynamically(null);
        LINCHECK.install(InstrumentationMode.MODEL_CHECKING);
        instrumentLoaded(LINCHECK.getInstrumentation());
        LINCHECK.getInstrumentation().addTransformer(new AtLoad());
    }

    /** Whether a class belongs to the product or to a test, and not to what runs the tests. */
    static boolean isUnderTest(String className) {
        return className.startsWith("io.quorate.")
                && !className.startsWith("io.quorate.races.")
                && !className.startsWith("io.quorate.testing.mutant.");
    }

    /** Instruments the class of a library that a class under test extends. */
    static void instrumentBaseOf(Class<?> type) {
        Class<?> base = type;
        while (isUnderTest(base.getName())) {
            base = base.getSuperclass();
        }
        if (!base.equals(type) && !base.getName().startsWith("java.lang.")) {
            LINCHECK.ensureClassHierarchyIsTransformed(base);
        }
    }

    /** Drops the instrumented code of a source file, which Lincheck caches by class name. */
    static void forgetSourceOf(Class<?> type) {
        for (Class<?> member : type.getNestMembers()) {
            LincheckClassFileTransformer.INSTANCE
                    .getTransformedClassesCache()
                    .remove(member.getName());
        }
    }

    private static void instrumentLoaded(Instrumentation jvm) {
        List<Class<?>> loaded = new ArrayList<>();
        for (Class<?> type : jvm.getAllLoadedClasses()) {
            if (isUnderTest(type.getName()) && jvm.isModifiableClass(type)) {
                LINCHECK.getInstrumentedClasses().add(type.getName());
                loaded.add(type);
            }
        }
        LINCHECK.retransformClasses(loaded);
    }

    /** Runs before Lincheck's transformer, and has it instrument the class. */
    private static final class AtLoad implements ClassFileTransformer {

        @Override
        public byte[] transform(
                ClassLoader loader,
                String path,
                Class<?> redefined,
                ProtectionDomain domain,
                byte[] code) {
            String name = path == null ? "" : path.replace('/', '.');
            if (isUnderTest(name)) {
                LINCHECK.getInstrumentedClasses().add(name);
            }
            return null;
        }
    }
}
