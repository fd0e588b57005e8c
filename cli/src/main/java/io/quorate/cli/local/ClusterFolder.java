package io.quorate.cli.local;

import io.quorate.admin.wire.Role;
import io.quorate.api.NodeId;
import io.quorate.api.internal.DurableFiles;
import io.quorate.config.reader.PlainPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A folder with the config of a cluster whose nodes run as background processes of this machine.
 *
 * <pre>
 * quorate.toml     the config of all nodes
 * tls/             their certificates and keys
 * users            the users and their roles, if access is restricted
 * tokens/          the tokens of the first users
 * data/            their data
 * log/node-N.log   their output
 * run/node-N.pid   their process IDs
 * run/node-N.exit  why they exited
 * run/node-N.joining, run/node-N.removed
 *                  see {@link FolderMembers}
 * recovery.backup  the state of a recovery that has not finished
 * run/warnings     the warnings about the config that the last start has printed
 * </pre>
 */
public final class ClusterFolder {

    /** The environment variable that selects a cluster by its folder. */
    public static final String DIR_VARIABLE = "QUORATE_DIR";

    /** The environment variable that selects a cluster by its endpoints. */
    public static final String ENDPOINTS_VARIABLE = "QUORATE_ENDPOINTS";

    /** The folder that commands create and use by default. */
    public static final Path DEFAULT_PATH = Path.of("quorate-cluster");

    private static final Pattern PID_FILE = Pattern.compile("node-([1-9][0-9]*)[.]pid");

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 20;

    private final Path folder;

    public ClusterFolder(Path folder) {
        this.folder = PlainPath.of(folder);
    }

    public Path path() {
        return folder;
    }

    public Path config() {
        return folder.resolve("quorate.toml");
    }

    /** The path of a file relative to the folder, as it is written in the config. */
    String relativePath(Path file) {
        return folder.relativize(file).toString().replace('\\', '/');
    }

    Path tls() {
        return folder.resolve("tls");
    }

    Path users() {
        return folder.resolve("users");
    }

    Path tokens() {
        return folder.resolve("tokens");
    }

    /** The token file for a role. It exists only in clusters created with {@code --secure}. */
    public Path token(Role role) {
        return tokens().resolve(role.word() + ".token");
    }

    Path data() {
        return folder.resolve("data");
    }

    /** The file that receives a node's standard output and standard error. */
    public Path log(NodeId node) {
        return logs().resolve("node-" + node + ".log");
    }

    Path logs() {
        return folder.resolve("log");
    }

    /** The backup from which a recovery creates the new cluster. It exists only until the recovery ends. */
    public Path recoveryBackup() {
        return folder.resolve("recovery.backup");
    }

    public boolean hasConfig() {
        return Files.exists(config());
    }

    private PidFile pidFile(NodeId node) {
        return new PidFile(run().resolve("node-" + node + ".pid"), config(), log(node), node);
    }

    Path run() {
        return folder.resolve("run");
    }

    /**
     * Returns those warnings that the previous start of the cluster did not have. Stores all given warnings, for the
     * next start to compare with.
     */
    public List<String> newWarnings(List<String> warnings) throws IOException {
        Path file = run().resolve("warnings");
        List<String> known = Files.exists(file) ? Files.readAllLines(file) : List.of();
        if (!known.equals(warnings)) {
            DurableFiles.createDirectories(run());
            Files.write(file, warnings);
        }
        return warnings.stream().filter(warning -> !known.contains(warning)).toList();
    }

    /**
     * Runs a task that starts or stops nodes; only one command can do so at a time.
     *
     * @throws IllegalStateException if another command holds the lock; the task was not started
     */
    public int exclusively(Folders.Task<Integer, InterruptedException> task) throws IOException, InterruptedException {
        String busy = "another command starts or stops the nodes of " + folder + " at this moment";
        return Folders.locked(run(), busy, task);
    }

    /** Why the last process of a node exited; empty if it gave no reason, as when it was killed. */
    public Optional<String> exitReason(NodeId node) throws IOException {
        return Files.exists(exitFile(node)) ? ExitReason.read(exitFile(node)) : Optional.empty();
    }

    private Path exitFile(NodeId node) {
        return run().resolve("node-" + node + ".exit");
    }

    /** Whether {@link #start} was called for a node, and {@link #stop} was not since. */
    public boolean wasStarted(NodeId node) {
        return pidFile(node).exists();
    }

    /** The nodes that have a PID file, in order, even if the config no longer lists them. */
    public List<NodeId> started() throws IOException {
        try (Stream<Path> files = Files.list(run())) {
            return files.map(file -> PID_FILE.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .map(name -> NodeId.parse(name.group(1)))
                    .sorted()
                    .toList();
        }
    }

    /** The process of a node, if it runs. */
    public Optional<ProcessHandle> process(NodeId node) throws IOException {
        return pidFile(node).process();
    }

    /**
     * Starts the process of a node. It does not serve yet when this returns.
     *
     * @param main the class that runs a node, given {@code serve --config=FILE --node=N}
     */
    public ProcessHandle start(NodeId node, Class<?> main) throws IOException {
        DurableFiles.createDirectories(logs());
        DurableFiles.createDirectories(run());
        List<String> command = NodeJvm.command(main, ExitReason.prepare(exitFile(node)));
        command.addAll(PidFile.arguments(config(), node));
        Process process = ServerLaunch.startDetached(command, log(node));
        try {
            pidFile(node).write(process.toHandle());
        } catch (IOException e) {
            // Without the PID file, no command could find the process to stop it.
            process.destroyForcibly();
            throw e;
        }
        return process.toHandle();
    }

    /**
     * Asks a node's process to terminate, and kills it if it has not exited by the deadline.
     *
     * @return whether it exited without being killed
     */
    public boolean stop(NodeId node, ProcessHandle process, Deadline deadline)
            throws IOException, InterruptedException {
        process.destroy();
        boolean ended = deadline.await(POLL_MILLIS, () -> !PidFile.runs(process));
        if (!ended) {
            kill(process);
        }
        forget(node);
        return ended;
    }

    /** Stops a node if it runs, and deletes its PID file. */
    public void stop(NodeId node) throws IOException, InterruptedException {
        Optional<ProcessHandle> process = process(node);
        if (process.isPresent()) {
            stop(node, process.get(), Deadline.after(STOP_TIMEOUT));
        }
        forget(node);
    }

    /** Kills the process of a node. Its PID file stays, so that the next start reports the kill. */
    public void kill(ProcessHandle process) throws InterruptedException {
        process.destroyForcibly();
        Deadline.after(KILL_TIMEOUT).await(POLL_MILLIS, () -> !PidFile.runs(process));
    }

    /** Deletes the PID file of a node that is not running. */
    public void forget(NodeId node) throws IOException {
        pidFile(node).remove();
    }
}
