package io.quorate.bench.cluster;

import com.google.common.io.Closer;
import io.quorate.cli.local.NodeJvm;
import io.quorate.cli.local.ServerLaunch;
import io.quorate.process.SameJava;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A JVM with this JVM's class path, which can be killed and started again. Its main method calls
 * {@link #awaitParentExit}, so that it never outlives this process.
 */
public final class ChildJvm {

    /** JVM options for a child that shares the machine's memory with a few other JVMs. */
    public static final List<String> SHARED_MEMORY = List.of("-Xms256m", "-XX:MaxRAMPercentage=15");

    private static final int LAST_LINES = 5;

    private final String name;
    private final List<String> command;
    private final Path log;
    private volatile @Nullable Process process;

    /**
     * Describes a child without starting it.
     *
     * @param name names the child in messages
     * @param java the command up to the main class, from {@link #java} or {@link #javaOfNodes}
     * @param log the file that the child's output is appended to
     * @param closer kills the child when it is closed
     */
    public ChildJvm(String name, List<String> java, List<String> arguments, Path log, Closer closer) {
        this.name = name;
        this.command = Stream.concat(java.stream(), arguments.stream()).toList();
        this.log = log;
        closer.register(this::kill);
    }

    /** A JVM with the options of this one, and then these. */
    public static List<String> java(Class<?> main, List<String> options) {
        return SameJava.command(main, options.toArray(String[]::new));
    }

    /**
     * A JVM with the options of nodes, or with the fallback if the {@code quorate} script did not start this process.
     */
    public static List<String> javaOfNodes(Class<?> main, List<String> fallback) {
        return NodeJvm.hasOptions() ? NodeJvm.command(main) : java(main, fallback);
    }

    /** In a child: blocks until standard input ends, which it does when the parent exits. */
    public static void awaitParentExit() throws IOException {
        System.in.transferTo(OutputStream.nullOutputStream());
    }

    /** The CPU time of this process; 0 if the system does not report it. */
    public static long parentCpuNanos() {
        return cpuNanos(ProcessHandle.current().info());
    }

    /** The CPU time of any process of this machine; 0 if the system does not report it. */
    public static long cpuNanosOf(long pid) {
        return ProcessHandle.of(pid).map(process -> cpuNanos(process.info())).orElse(0L);
    }

    public void start() throws IOException {
        process = ServerLaunch.start(command, log);
    }

    /** Sends SIGKILL if the child runs, and returns when it has exited. */
    public void kill() {
        Process running = process;
        process = null;
        if (running != null) {
            running.destroyForcibly().onExit().join();
        }
    }

    /**
     * Whether the child has been started and not killed since.
     *
     * @throws IllegalStateException with the child's last output, if it has exited by itself
     */
    public boolean checkRunning() {
        Process running = process;
        if (running != null && !running.isAlive()) {
            throw new IllegalStateException("the process of "
                    + name
                    + " has exited with "
                    + running.exitValue()
                    + "; its last output: "
                    + lastOutput());
        }
        return running != null;
    }

    /** The last lines that the child has printed, without the frames of stack traces. */
    public String lastOutput() {
        try {
            List<String> lines = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("\t"))
                    .toList();
            return String.join(
                    System.lineSeparator(), lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    public Path log() {
        return log;
    }

    /** The process ID of a running child. */
    public long pid() {
        return Objects.requireNonNull(process, name).pid();
    }

    /** The CPU time since the child's last start; 0 if it does not run. */
    public long cpuNanos() {
        Process running = process;
        return running == null ? 0 : cpuNanos(running.info());
    }

    private static long cpuNanos(ProcessHandle.Info info) {
        return info.totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }
}
