package io.quorate.cli.local;

import io.quorate.api.NodeId;
import io.quorate.api.support.DurableFiles;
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
 * The process of a node: its number, and the time of its start. A PID alone may belong to another
 * program by now, which must never be stopped.
 *
 * <p>If the system provides the command line of a process, the time of its start need not match: on
 * Linux it changes when the clock is set. The open output file of the process distinguishes a moved
 * folder from a copied one.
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

    /**
     * @param processes the folder in which Linux describes processes
     */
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
        String began =
                process.info()
                        .startInstant()
                        .map(at -> Long.toString(at.toEpochMilli()))
                        .orElse("");
        DurableFiles.write(file, process.pid() + "\n" + began + "\n");
    }

    /** The process, if it still runs. */
    Optional<ProcessHandle> process() throws IOException {
        if (!exists()) {
            return Optional.empty();
        }
        List<String> lines = Files.readAllLines(file);
        try {
            long pid = Long.parseLong(lines.get(0));
            String began = lines.size() < 2 ? "" : lines.get(1);
            return ProcessHandle.of(pid)
                    .filter(PidFile::runs)
                    .filter(process -> isOurs(process, began));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException(file + " does not name a process; look at it, and remove it", e);
        }
    }

    /**
     * Whether a process runs. Java reports a dead process as alive until its parent has read its
     * exit status, which the first process of many containers never does.
     */
    static boolean runs(ProcessHandle process) {
        return process.isAlive() && !isZombie(PROCESSES.resolve(Long.toString(process.pid())));
    }

    private static boolean isZombie(Path described) {
        try (Stream<Path> threads = Files.list(described.resolve("task"))) {
            String stat = Files.readString(described.resolve("stat"), StandardCharsets.ISO_8859_1);
            // The state follows the name, which may contain any character. Other threads may still
            // hold files and ports.
            return stat.startsWith(") Z", stat.lastIndexOf(')')) && threads.count() == 1;
        } catch (IOException | UncheckedIOException e) {
            // Not Linux; or it has ended since.
            return false;
        }
    }

    private boolean isOurs(ProcessHandle process, String began) {
        Path described = processes.resolve(Long.toString(process.pid()));
        Path words = described.resolve("cmdline");
        if (!Files.isReadable(words)) {
            return beganAt(process, began);
        }
        Path output = described.resolve("fd/1");
        // While a starting process replaces its program, its command line is empty or cut short.
        return hasOurArguments(words, output) || (isSame(output, log) && beganAt(process, began));
    }

    private boolean hasOurArguments(Path words, Path output) {
        try {
            String line = new String(Files.readAllBytes(words), Charset.defaultCharset());
            List<String> arguments = Arrays.asList(line.split("\0"));
            return arguments.contains("--node=" + node) && isOfOurFolder(output, arguments);
        } catch (IOException e) {
            // It has ended since.
            return false;
        }
    }

    /**
     * @param output a link to the output file of the process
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

    /** Whether the output goes to a file that is still there, and not among our logs. */
    private boolean isOfAnotherFolder(Path output) {
        try {
            Path written = Files.readSymbolicLink(output);
            return Files.isRegularFile(written)
                    && !isSame(written.resolveSibling(""), log.resolveSibling(""));
        } catch (IOException e) {
            return false;
        }
    }

    /** Whether it names this folder's config, by any path, or a config that no longer exists. */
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

    private static boolean beganAt(ProcessHandle process, String began) {
        Optional<Instant> now = process.info().startInstant();
        if (now.isEmpty() || began.isEmpty()) {
            return false;
        }
        Duration apart = Duration.between(Instant.ofEpochMilli(Long.parseLong(began)), now.get());
        return apart.abs().compareTo(CLOCK_ERROR) <= 0;
    }

    boolean exists() {
        return Files.exists(file);
    }

    void remove() throws IOException {
        Files.deleteIfExists(file);
    }
}
