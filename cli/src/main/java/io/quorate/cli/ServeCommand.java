package io.quorate.cli;

import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.Providers;
import io.quorate.cli.backup.Restoration;
import io.quorate.cli.command.ConfigFiles;
import io.quorate.cli.command.ExitCode;
import io.quorate.cli.command.ShellWord;
import io.quorate.cli.command.StandardOutput;
import io.quorate.cli.command.TypedName;
import io.quorate.cli.command.UsageException;
import io.quorate.kv.protocol.KvFrontEndProvider;
import io.quorate.server.config.ClientProtocols;
import io.quorate.server.config.Config;
import io.quorate.server.config.DeploymentMode;
import io.quorate.server.config.LogConfig;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.log.Logging;
import io.quorate.server.node.Cure;
import io.quorate.server.node.Node;
import io.quorate.server.node.NodeRebuild;
import io.quorate.server.node.NodeStop;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate serve}. */
@Command(
        name = "serve",
        description = "Runs one node until it is told to stop (Ctrl-C).",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = {
            "  quorate serve --config quorate.toml --node 1",
            "  quorate serve --config quorate.toml --node 2 --rebuild",
            "  quorate serve --config cluster.toml --node_id 0 --port 9090 --protocol thrift",
            "  quorate serve --node 1 --set deployment.mode=standalone --set kv.store=memory"
        })
final class ServeCommand implements Callable<Integer> {

    private static final int REPAIRS_PER_HOUR_MAX = 10;

    @Spec private CommandSpec spec = CommandSpec.create();

    @Mixin private NodeOptions options = new NodeOptions();

    @Option(
            names = "--rebuild",
            description = {
                "Copies the state of another replica to the node before it starts. A node needs"
                        + " this when it reports that it has diverged.",
                "Its old state is set aside in its folder; its log stays."
            })
    private boolean rebuild;

    @Override
    public Integer call() throws InterruptedException {
        Config given = options.config(System.getenv());
        NodeId self =
                options.node(given)
                        .orElseThrow(
                                () -> new UsageException("which member is this? say --node N"));
        ConfigFiles.refuse(given, self, spec.commandLine().getErr());
        NodeConfig config = nodeConfig(given, self);
        requireWhole(config);
        Logging.apply(LogConfig.of(given));
        try {
            return run(config);
        } catch (ConsensusException e) {
            Cure cure = new Cure(config, options.serveCommand(config.self()));
            if (new NodeStop(e.error()).restartHelps()) {
                throw new ConsensusException(cure.addedTo(e.error()), e);
            }
            spec.commandLine()
                    .getErr()
                    .println("quorate: " + TypedName.in(cure.message(e.error())));
            return ExitCode.NEEDS_CARE;
        }
    }

    private int run(NodeConfig config) throws InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        if (rebuild) {
            if (config.mode() == DeploymentMode.STANDALONE || config.members().size() == 1) {
                throw new UsageException(
                        "a standalone node has no other replica to be rebuilt from");
            }
            out.println(
                    "node "
                            + config.self()
                            + " continues from another replica's state at position "
                            + NodeRebuild.prepare(config));
        }
        ListenAddresses.await(
                config, ListenAddresses.PATIENCE, spec.commandLine().getErr()::println);
        NodeFolder folder = new NodeFolder(config.dataDirectory());
        boolean wasEmpty = folder.isEmpty();
        Node running = start(config, folder);
        NodeProcess process = process(running);
        out.println(
                "node "
                        + config.self()
                        + " of cluster "
                        + config.cluster()
                        + " serves clients at "
                        + running.clientAddress());
        for (KvFrontEndProvider protocol : ClientProtocols.further()) {
            running.clientAddress(protocol.name())
                    .ifPresent(at -> out.println("and over " + protocol.title() + " at " + at));
        }
        if (wasEmpty && !folder.isEmpty()) {
            out.println(
                    "node "
                            + config.self()
                            + " begins with nothing: "
                            + config.dataDirectory()
                            + " was empty");
        }
        if (out instanceof StandardOutput terminal && terminal.isTerminal()) {
            running.httpAddress().ifPresent(at -> out.println("look at it: http://" + at + "/"));
            out.println(
                    TypedName.in(
                            "try: quorate kv --endpoints "
                                    + running.clientAddress()
                                    + " put greeting hello"));
        }
        return await(process, config);
    }

    /** Starts the node again after each damage, unless its disk keeps failing. */
    private int await(NodeProcess first, NodeConfig config) {
        NodeProcess process = first;
        ArrayDeque<Long> restarts = new ArrayDeque<>();
        while (process.closesForRepair()) {
            long now = System.nanoTime();
            restarts.removeIf(at -> now - at > Duration.ofHours(1).toNanos());
            restarts.add(now);
            if (restarts.size() > REPAIRS_PER_HOUR_MAX) {
                spec.commandLine()
                        .getErr()
                        .println(
                                "quorate: node "
                                        + config.self()
                                        + " has found damage "
                                        + restarts.size()
                                        + " times within an hour, and stops: move "
                                        + config.dataDirectory()
                                        + " to another disk, and start it again");
                return ExitCode.NEEDS_CARE;
            }
            process = process(Node.start(config));
        }
        return process.await();
    }

    private NodeProcess process(Node running) {
        NodeConfig config = running.config();
        return new NodeProcess(
                running,
                new Cure(config, options.serveCommand(config.self())),
                spec.commandLine().getErr());
    }

    /** A node that a restore was to fill would otherwise vote with an empty state. */
    private void requireWhole(NodeConfig config) {
        if (Restoration.isUnfinished(config.dataDirectory())) {
            throw new UsageException(
                    "a restore into "
                            + config.dataDirectory()
                            + " was cut short: repeat it: quorate cluster restore FILE"
                            + options.file()
                                    .map(file -> " --config " + ShellWord.of(file))
                                    .orElse("")
                            + " --node "
                            + config.self());
        }
    }

    /** Starts the node, and reports if another config used its files before. */
    private Node start(NodeConfig config, NodeFolder folder) {
        Path place = options.file().orElse(Path.of(""));
        folder.otherConfig(place)
                .filter(Files::isRegularFile)
                .ifPresent(
                        other ->
                                spec.commandLine()
                                        .getErr()
                                        .println(
                                                "warning: the files in "
                                                        + config.dataDirectory()
                                                        + " were last used by a node of "
                                                        + other));
        Node running = Node.start(config);
        folder.startedBy(place);
        return running;
    }

    private static NodeConfig nodeConfig(Config config, NodeId self) {
        NodeConfig nodeConfig = ConfigFiles.nodeConfig(config, self);
        checkProcesses(nodeConfig);
        return nodeConfig;
    }

    private static void checkProcesses(NodeConfig config) {
        boolean alone = config.mode() == DeploymentMode.STANDALONE || config.members().size() == 1;
        if (!alone && !Providers.transports().named(config.transport()).crossesProcesses()) {
            throw new UsageException(
                    "transport '"
                            + config.transport()
                            + "' does not cross processes, so nodes in processes of their own"
                            + " cannot connect; choose another transport,"
                            + " or run them in one process with 'quorate demo --ops 0'");
        }
    }
}
