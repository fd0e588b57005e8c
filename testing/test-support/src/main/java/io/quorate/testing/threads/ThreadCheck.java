package io.quorate.testing.threads;

import io.quorate.testing.Checkout;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.Arrays;
import java.util.List;
import net.bytebuddy.agent.ByteBuddyAgent;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Fails a test class during which the product broke a rule of {@link ThreadRules}. JUnit finds it in the modules that
 * enable the detection of extensions.
 */
public final class ThreadCheck implements AfterAllCallback {

    private static volatile ThreadRules rules;

    public ThreadCheck() throws IOException, UnmodifiableClassException {
        install();
    }

    private static synchronized void install() throws IOException, UnmodifiableClassException {
        if (rules != null) {
            return;
        }
        rules = new ThreadRules(ThreadTable.read(Checkout.root().resolve("docs/internals/THREADS.md")));
        Probes.reportTo(rules);
        Instrumentation jvm = ByteBuddyAgent.install();
        jvm.addTransformer(new ProbeInserter(), true);
        Class<?>[] loaded = Arrays.stream(jvm.getAllLoadedClasses())
                .filter(type -> jvm.isModifiableClass(type) && type.getName().startsWith("io.quorate."))
                .toArray(Class<?>[]::new);
        jvm.retransformClasses(loaded);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        List<String> violations = rules.takeViolations();
        if (!violations.isEmpty()) {
            throw new AssertionError(
                    "against the table of threads in docs/internals/THREADS.md:\n\n" + String.join("\n", violations));
        }
    }
}
