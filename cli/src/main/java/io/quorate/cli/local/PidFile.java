package io.quorate.cli.local;

import io.quorate.api.NodeId;
import io.quorate.api.internal.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records the process of a node: its PID and its start time. A PID alone may have been reused by another program, which
 * must never be stopped.
 *
 * <p>If the OS exposes command lines, the process is identified by its command line, and the start time need not match:
 * on Linux the start time changes when the clock is set. The log file that the process has open shows which cluster
 * folder it belongs to, so a moved folder still finds its processes, and a copied folder does not claim those of the
 * original.
 */
final class PidFile {

    private static final String CONFIG = "--config=";
    private static final Path PROCESSES = Path.of("/proc");

    /** How far two readings of the same start time may be apart. */
    private static final Duration CLOCK_ERROR = Duration.ofSeconds(2);

    private final Path file;
    private final Path config;
    private final Path log;
    private final NodeId node;
    private final Path processes;

    /**
     * @param config the file that the node was started with
     * @param log the file of its output
     */
    PidFile(Path file, Path config, Path log, NodeId node) {
        this(file, config, log, node, PROCESSES);
    }

    /** @param processes the root of the proc file system; tests pass a fake one */
    PidFile(Path file, Path config, Path log, NodeId node, Path processes) {
        this.file = file;
        this.config = config;
        this.log = log;
        this.node = node;
        this.processes = processes;
    }

    /** The arguments that identify the process of a node. */
    static List<String> arguments(Path config, NodeId node) {
        return List.of("serve", CONFIG + config, "--node=" + node);
    }

    void write(ProcessHandle process) throws IOException {
        String startMillis = process.info()
                .startInstant()
                .map(at -> Long.toString(at.toEpochMilli()))
                .orElse("");
        DurableFiles.write(file, process.pid() + "\n" + startMillis + "\n");
    }

    /** The process, if it still runs. */
    Optional<ProcessHandle> process() throws IOException {
        if (!exists()) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(file);
        try {
            long pid = Long.parseLong(lines.get(0));
            String startMillis = lines.size() < 2 ? "" : lines.get(1);
            return ProcessHandle.of(pid).filter(PidFile::runs).filter(process -> isOurs(process, startMillis));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException(file + " does not name a process; check it, and remove it", e);
        }
    }

    /**
     * Whether a process is running. Java reports a zombie as alive until its parent reaps it, which the init process of
     * many containers never does.
     */
    static boolean runs(ProcessHandle process) {
        return process.isAlive() && !isZombie(PROCESSES.resolve(Long.toString(process.pid())));
    }

    private static boolean isZombie(Path procEntry) {
        try (Stream<Path> threads = Files.list(procEntry.resolve("task"))) {
            String stat = Files.readString(procEntry.resolve("stat"), StandardCharsets.ISO_8859_1);
            // In the stat file, the state follows the last ')', since the name may contain any
            // character. A zombie counts as exited only once its other threads are gone, since they
            // may still hold files and ports.
            return stat.startsWith(") Z", stat.lastIndexOf(')')) && threads.count() == 1;
        } catch (IOException | UncheckedIOException e) {
            // This is not Linux, or the process has exited in the meantime.
            return false;
        }
    }

    private boolean isOurs(ProcessHandle process, String startMillis) {
        Path procEntry = processes.resolve(Long.toString(process.pid()));
        Path words = procEntry.resolve("cmdline");
        if (!Files.isReadable(words)) {
            return startedAt(process, startMillis);
        }
        Path output = procEntry.resolve("fd/1");
        // During exec, the command line of a starting process is empty or truncated, so also accept
        // a process whose log file and start time match.
        return hasOurArguments(words, output) || (isSame(output, log) && startedAt(process, startMillis));
    }

    private boolean hasOurArguments(Path words, Path output) {
        try {
            String line = new String(Files.readAllBytes(words), Charset.defaultCharset());
            List<String> arguments = Arrays.asList(line.split("\0"));
            return arguments.contains("--node=" + node) && isOfOurFolder(output, arguments);
        } catch (IOException e) {
            // The process has exited in the meantime.
            return false;
        }
    }

    /**
     * Whether a process belongs to this cluster folder, judging by its log file or its config.
     *
     * @param output the link in the proc file system to the standard output of the process
     */
    private boolean isOfOurFolder(Path output, List<String> arguments) {
        return isSame(output, log)
                || (!isOfAnotherFolder(output) && arguments.stream().anyMatch(this::namesConfig));
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            // One of the files does not exist any more, or this user may not read it.
            return false;
        }
    }

    /** Whether the process writes to an existing file outside this cluster's log folder. */
    private boolean isOfAnotherFolder(Path output) {
        try {
            Path written = Files.readSymbolicLink(output);
            return Files.isRegularFile(written) && !isSame(written.resolveSibling(""), log.resolveSibling(""));
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Whether an argument is a {@code --config} option that names this folder's config, by any path, or names a file
     * that no longer exists.
     */
    private boolean namesConfig(String argument) {
        if (!argument.startsWith(CONFIG)) {
            return false;
        }
        try {
            Path named = Path.of(argument.substring(CONFIG.length()));
            return named.equals(config) || !Files.exists(named) || Files.isSameFile(named, config);
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    private static boolean startedAt(ProcessHandle process, String startMillis) {
        Optional<Instant> now = process.info().startInstant();
        if (now.isEmpty() || startMillis.isEmpty()) {
            return false;
        }
        Duration apart = Duration.between(Instant.ofEpochMilli(Long.parseLong(startMillis)), now.get());
        return apart.abs().compareTo(CLOCK_ERROR) <= 0;
    }

    boolean exists() {
        return Files.exists(file);
    }

    void remove() throws IOException {
        Files.deleteIfExists(file);
    }
}
