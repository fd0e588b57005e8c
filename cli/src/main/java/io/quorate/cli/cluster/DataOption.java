package io.quorate.cli.cluster;

import io.quorate.api.NodeId;
import io.quorate.cli.command.GivenOptions;
import io.quorate.cli.command.OptionValues;
import io.quorate.cli.command.UsageException;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.reader.MemberTables;
import io.quorate.runtime.restore.DataFolders;
import io.quorate.server.config.NodeConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The option {@code --data}, with which a command works on an application instead of a server. */
final class DataOption {

    static final String NAME = "--data";

    @Option(
            names = NAME,
            paramLabel = "DIR",
            arity = "1..*",
            description = "For an application: the folders of its replicas on this machine, as their"
                    + " builders are given them.")
    private List<Path> paths = new ArrayList<>();

    boolean isGiven() {
        return !paths.isEmpty();
    }

    List<Path> paths() {
        return List.copyOf(paths);
    }

    /**
     * Takes the folders from an application's config instead.
     *
     * @param nodes the members whose folders are meant; all, if empty
     */
    void takeFrom(ReplicaReading config, List<String> nodes) {
        List<NodeId> members =
                config.members().stream().map(MemberTables.Entry::id).toList();
        List<NodeId> meant = nodes.isEmpty()
                ? members
                : nodes.stream().map(OptionValues::node).toList();
        for (NodeId node : meant) {
            if (!members.contains(node)) {
                throw new UsageException("node " + node + " is not in the config, whose members are " + members);
            }
        }
        paths = meant.stream().map(config::replicaFolder).distinct().toList();
    }

    /** For a command that could {@link #takeFrom} a config instead. */
    void refuseConfig(GivenOptions given) {
        if (given.has(NAME)) {
            given.refuse("is not for " + NAME + ", which names the folders itself", "--config", "--node", "--set");
        }
    }

    /** @param ofServer the command's options that describe a server */
    DataFolders folders(GivenOptions given, String... ofServer) {
        given.refuse("is for the key-value server, and not for an application", ofServer);
        for (Path path : paths) {
            Path folder = path.toAbsolutePath().normalize();
            if (isOfServer(folder)
                    || (folder.endsWith(NodeConfig.CONSENSUS_FOLDER) && isOfServer(folder.resolveSibling("")))) {
                throw new UsageException(path + " belongs to the key-value server, which " + NAME + " is not for");
            }
        }
        return new DataFolders(paths);
    }

    private static boolean isOfServer(Path folder) {
        return Files.isDirectory(folder.resolve(NodeConfig.CONSENSUS_FOLDER))
                && Files.isDirectory(folder.resolve(NodeConfig.STORE_FOLDER));
    }

    /** The refusal of a command that is given neither kind of nodes. */
    static UsageException neitherThisNorConfig() {
        return new UsageException("name a --config, or the folders of an application by " + NAME);
    }
}
