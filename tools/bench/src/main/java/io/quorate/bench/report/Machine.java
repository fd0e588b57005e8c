package io.quorate.bench.report;

import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The machine on which a run was measured, and the settings needed to repeat the run.
 *
 * @param system name, version and architecture of the operating system
 * @param java the Java virtual machine and its version
 * @param options the JVM options
 * @param processors the number of processors that the JVM may use
 * @param heapBytesMax the maximum size of the heap
 * @param loadBefore the load average of the minute before the run; negative if unknown
 * @param busy a warning if the load average was high enough to disturb the run; otherwise null
 * @param measuredAt when the run began, {@code 2026-03-01T12:00:00Z}
 * @param version the version of the benchmark
 * @param command the command line of the run
 */
public record Machine(
        String system,
        String java,
        String options,
        int processors,
        long heapBytesMax,
        double loadBefore,
        @Nullable String busy,
        String measuredAt,
        String version,
        String command) {

    /** The system property with the quoted command line; {@code sun.java.command} loses the quotes. */
    public static final String COMMAND_PROPERTY = "quorate.typed";

    /** Describes this machine at this moment. */
    public static Machine now() {
        int processors = Runtime.getRuntime().availableProcessors();
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        String version = Machine.class.getPackage().getImplementationVersion();
        return new Machine(
                property("os.name") + " " + property("os.version") + " " + property("os.arch"),
                property("java.vm.name") + " " + property("java.vm.version"),
                String.join(" ", ManagementFactory.getRuntimeMXBean().getInputArguments()),
                processors,
                Runtime.getRuntime().maxMemory(),
                load,
                busy(load, processors).orElse(null),
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
                version == null ? "development" : version,
                System.getProperty(COMMAND_PROPERTY, property("sun.java.command")));
    }

    /** Describes this machine, and passes a warning to {@code progress} if the machine is busy. */
    public static Machine now(Consumer<String> progress) {
        Machine machine = now();
        Optional.ofNullable(machine.busy()).ifPresent(progress);
        return machine;
    }

    static Optional<String> busy(double load, int processors) {
        return load > processors / 2.0
                ? Optional.of(String.format(
                        Locale.ROOT,
                        "the machine is busy (load %.1f on %d processors): intervals will" + " be wide",
                        load,
                        processors))
                : Optional.empty();
    }

    private static String property(String name) {
        return System.getProperty(name, "?");
    }
}
