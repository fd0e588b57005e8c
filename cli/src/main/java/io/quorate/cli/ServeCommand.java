package io.quorate.cli;

import io.quorate.admin.status.ShellWord;
import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.cli.backup.Restoration;
import io.quorate.cli.command.BaseCommand;
import io.quorate.cli.command.CommandRunner;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.Terminal;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import io.quorate.cli.local.ClusterFolder;
import io.quorate.cli.local.ExitReason;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.Config;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.LogConfig;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFiles;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.log.Logging;
import io.quorate.server.node.Node;
import io.quorate.server.node.NodeStop;
import io.quorate.server.node.RecoveryAdvice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate serve}. */
@Command(
        name = "serve",
        description = "Runs one node in the foreground, until Ctrl-C or SIGTERM.",
        footer = {
            "  quorate serve --config quorate.toml --node 1",
            "  quorate serve --config quorate.toml --node 2 --rebuild",
            "  quorate serve --config cluster.toml --node_id 0 --port 9090 --protocol thrift",
            "  quorate serve --node 1 --set deployment.mode=standalone --set kv.store=memory"
        })
final class ServeCommand extends BaseCommand {

    private static final int REPAIRS_PER_HOUR_MAX = 10;

    @Mixin
    private NodeOptions options = new NodeOptions();

    @Option(
            names = "--rebuild",
            description = {
                "Copies the state of another replica to the node before it starts. A node needs"
                        + " this when it reports that it has diverged.",
                "Its old state is set aside in its folder; its log stays."
            })
    private boolean rebuild;

    /** A process tries to rejoin only once, since a second loss may mean that the disk is broken. */
    private boolean mayRejoin = true;

    @Override
    public Integer call() throws IOException, InterruptedException {
        try (ExitReason reason = ExitReason.open();
                OutOfMemoryExit onError = new OutOfMemoryExit(reason, err())) {
            onError.install();
            try {
                return serve(nodeConfig(), reason);
            } catch (RuntimeException e) {
                reason.record(TypedName.in(CommandRunner.message(e)));
                throw e;
            }
        }
    }

    /** Reads and checks the config of this node, and applies its log settings. */
    private NodeConfig nodeConfig() {
        Config given = options.config(System.getenv());
        NodeId self = options.node(given).orElseThrow(() -> new UsageException("which member is this? pass --node N"));
        ConfigFiles.printWarnings(given.warnings(), err());
        ConfigFiles.refuse(ConfigFiles.mistakes(given, List.of(self)));
        ConfigFiles.printWarnings(NodeFiles.warnings(given, List.of(self)), err());
        NodeConfig config = ConfigFiles.nodeConfig(given, self);
        requireNetworkTransport(config);
        requireFinishedRestore(config);
        requireNoRestoreElsewhere(config);
        Logging.apply(LogConfig.of(given));
        return config;
    }

    private int serve(NodeConfig config, ExitReason reason) throws InterruptedException {
        RecoveryAdvice advice = new RecoveryAdvice(config, options.serveCommand(config.self()), folderOfUp(config));
        try {
            ListenAddresses.await(config, ListenAddresses.TIMEOUT, err()::println);
            if (rebuild) {
                rebuild(config);
            }

            return runUntilStopped(config, advice, reason);
        } catch (ConsensusException e) {
            if (new NodeStop(e.error()).restartHelps()) {
                throw new ConsensusException(advice.addedTo(e.error()), e);
            }
            printExit(reason, "", advice.message(e.error()));
            return ExitCode.NEEDS_OPERATOR;
        }
    }

    /** The folder of the cluster, if {@code quorate up} has started this node. */
    private Optional<Path> folderOfUp(NodeConfig config) {
        return options.file()
                .map(file -> new ClusterFolder(file.toAbsolutePath().resolveSibling("")))
                .filter(folder -> Files.exists(folder.log(config.self())))
                .map(ClusterFolder::path);
    }

    private void rebuild(NodeConfig config) {
        if (isAlone(config)) {
            throw new UsageException("a standalone node has no other replica to be rebuilt from");
        }
        out().printf(
                        "node %s continues from another replica's state at position %s%n",
                        config.self(), Node.rebuild(config));
    }

    /** Runs the node, and restarts it to repair its files or to rejoin, unless its disk keeps failing. */
    private int runUntilStopped(NodeConfig config, RecoveryAdvice advice, ExitReason reason) {
        NodeProcess process = start(config);
        ArrayDeque<Long> restarts = new ArrayDeque<>();
        while (process.closesForRestart(mayRejoin)) {
            long now = System.nanoTime();
            restarts.removeIf(at -> now - at > Duration.ofHours(1).toNanos());
            if (process.hasFoundDamage()) {
                restarts.add(now);
            }
            if (restarts.size() > REPAIRS_PER_HOUR_MAX) {
                printExit(
                        reason,
                        "",
                        "node %s has found damage %s times within an hour, and stops: move %s to another disk, and start it again"
                                .formatted(config.self(), restarts.size(), config.dataDirectory()));
                return ExitCode.NEEDS_OPERATOR;
            }
            boolean isForRejoin = process.awaitStop().error() instanceof ConsensusError.Amnesia;
            Node node = Node.start(config, mayRejoin);
            mayRejoin = node.mayRejoin() && !isForRejoin;
            process = new NodeProcess(node, err());
        }
        NodeStop stop = process.awaitStop();
        String stopped = stop.restartHelps() ? " has stopped, start it again: " : " has stopped: ";
        String message = advice.message(stop.error());
        process.closeAndThen(() -> printExit(reason, "node " + config.self() + stopped, message));
        return stop.restartHelps() ? ExitCode.STOPPED : ExitCode.NEEDS_OPERATOR;
    }

    private void printExit(ExitReason reason, String prefix, String message) {
        err().println("quorate: " + prefix + TypedName.in(message));
        reason.record(TypedName.in(message));
    }

    /** Starts the node for the first time, and prints where it serves. */
    private NodeProcess start(NodeConfig config) {
        Path data = config.dataDirectory();
        NodeFolder folder = new NodeFolder(data);
        boolean wasEmpty = folder.isEmpty();
        Path configFile = options.file().orElse(Path.of(""));
        Optional<Path> other = folder.otherConfig(configFile).filter(Files::isRegularFile);
        if (other.isPresent()) {
            err().printf("warning: the files in %s were last used by a node of %s%n", data, other.get());
        }
        Node node = Node.start(config);
        mayRejoin = node.mayRejoin();
        folder.startedBy(configFile);
        NodeProcess process = new NodeProcess(node, err());
        out().printf(
                        "node %s of cluster %s serves clients at %s%n",
                        config.self(), config.cluster(), node.clientAddress());
        for (KvFrontEndProvider protocol : ClientProtocols.further()) {
            node.clientAddress(protocol.name())
                    .ifPresent(at -> out().println("and over " + protocol.title() + " at " + at));
        }
        if (wasEmpty && !folder.isEmpty()) {
            // This may stay the last line of a log for long, so it says which start it is about.
            out().printf(
                            "node %s begins with nothing: %s was empty at its start at %s%n",
                            config.self(), data, Instant.now().truncatedTo(ChronoUnit.SECONDS));
        }
        if (Terminal.isTerminal(out())) {
            node.httpAddress().ifPresent(at -> out().println("watch it: http://" + at + "/"));
            printHint("try: quorate kv --endpoints " + node.clientAddress() + " put greeting hello");
        }
        return process;
    }

    /** Refuses to start after an interrupted restore, since the node would vote with an empty state. */
    private void requireFinishedRestore(NodeConfig config) {
        if (Restoration.isUnfinished(config.dataDirectory())) {
            String file = options.file()
                    .map(path -> " --config " + ShellWord.of(path))
                    .orElse("");
            throw new UsageException(
                    "a restore into %s was cut short: repeat it: quorate cluster restore FILE%s --node %s"
                            .formatted(config.dataDirectory(), file, config.self()));
        }
    }

    /** Refuses to begin with nothing where an override, which a restore did not have, hides its result. */
    private void requireNoRestoreElsewhere(NodeConfig config) {
        if (new NodeFolder(config.dataDirectory()).isEmpty()) {
            Optional<Path> restored = options.folderByFile(config.self()).filter(Restoration::isUnused);
            if (restored.isPresent()) {
                throw new UsageException(
                        "node %s was restored into %s, but would begin with nothing in %s: move the folder there, and correct server.data_dir in the config file"
                                .formatted(config.self(), restored.get(), config.dataDirectory()));
            }
        }
    }

    private static boolean isAlone(NodeConfig config) {
        return config.mode() == DeploymentMode.STANDALONE || config.members().size() == 1;
    }

    private static void requireNetworkTransport(NodeConfig config) {
        if (!isAlone(config)
                && !Providers.transports().named(config.transport()).crossesProcesses()) {
            throw new UsageException("transport '"
                    + config.transport()
                    + "' does not cross processes, so nodes in processes of their own"
                    + " cannot connect; choose another transport,"
                    + " or run them in one process with 'quorate demo --ops 0'");
        }
    }
}
