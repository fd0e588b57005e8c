package io.quorate.testkit.skew;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicReference;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * A Java agent that this JVM loads into itself, with a diagnostic command. That needs no option and no second process.
 */
public final class Agent {

    /** Where the loaded copy of this class leaves what the JVM has given it. */
    public static final AtomicReference<Instrumentation> GIVEN = new AtomicReference<>();

    /** The JVM loads a copy with the system class loader, which may also see the original. */
    private static final String COPY = "QuorateSkewAgent";

    private Agent() {}

    /** Called by the JVM. */
    public static void agentmain(String options, Instrumentation instrumentation) {
        GIVEN.set(instrumentation);
    }

    static Instrumentation load() throws IOException, JMException, ReflectiveOperationException {
        Object answer = ManagementFactory.getPlatformMBeanServer()
                .invoke(
                        new ObjectName("com.sun.management:type=DiagnosticCommand"),
                        "jvmtiAgentLoad",
                        new Object[] {new String[] {'"' + writeJar().toString() + '"'}},
                        new String[] {String[].class.getName()});
        try {
            Class<?> copy = ClassLoader.getSystemClassLoader().loadClass(COPY);
            AtomicReference<?> given =
                    (AtomicReference<?>) copy.getField("GIVEN").get(null);
            if (given.get() instanceof Instrumentation instrumentation) {
                return instrumentation;
            }
            throw new IOException("the JVM has not started the agent: " + answer);
        } catch (ClassNotFoundException e) {
            throw new IOException("the JVM loads no agent: " + answer, e);
        }
    }

    private static Path writeJar() throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Agent-Class", COPY);
        attributes.putValue("Can-Retransform-Classes", "true");
        Path jar = Files.createTempFile("quorate-skew", ".jar");
        jar.toFile().deleteOnExit();
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
            out.putNextEntry(new JarEntry(COPY + ".class"));
            out.write(ClassFile.renamed(Agent.class, COPY));
        }
        return jar;
    }
}
