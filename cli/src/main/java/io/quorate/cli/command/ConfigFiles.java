package io.quorate.cli.command;

import io.quorate.api.NodeId;
import io.quorate.cli.local.ApplicationFile;
import io.quorate.config.application.ReplicaReading;
import io.quorate.config.reader.ConfigError;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.Mistake;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.config.NodeFiles;
import io.quorate.server.config.NodePorts;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and checks config files, and reports their mistakes as wrong usage. */
public final class ConfigFiles {

    private ConfigFiles() {}

    /**
     * Reads a config, and prints its warnings.
     *
     * @throws UsageException that lists all mistakes, if there are any
     */
    public static Config read(
            @Nullable Path file, Map<String, String> environment, List<String> sets, PrintWriter err) {
        Config config = new ConfigReader().read(file, environment, sets);
        printWarnings(config.warnings(), err);
        refuse(config, file);
        return config;
    }

    /**
     * Reads an application's config, without the files that it names.
     *
     * @throws UsageException that lists all mistakes, if there are any
     */
    public static ReplicaReading readApplication(Path file, List<String> sets) {
        ReplicaReading config = new ReplicaReading(ApplicationFile.withOverrides(file, System.getenv(), sets));
        refuse(Mistake.of(config.mistakes()));
        return config;
    }

    /** The values in the config of a server or of an application, which must have no mistakes. */
    public static Map<String, String> values(Path file, List<String> sets, PrintWriter err) {
        return ApplicationFile.isOne(file)
                ? readApplication(file, sets).values()
                : read(file, System.getenv(), sets, err).values();
    }

    /** Throws a {@link UsageException} if a server's config has mistakes, or is an application's. */
    public static void refuse(Config config, @Nullable Path file) {
        if (!config.mistakes().isEmpty() && file != null && ApplicationFile.isOne(file)) {
            throw new UsageException(
                    file + " is the config of an application, and this command reads only that of a server");
        }
        refuse(config.mistakes());
    }

    public static void printWarnings(List<String> warnings, PrintWriter to) {
        warnings.forEach(warning -> Warning.print(to, warning));
    }

    /**
     * The config of one node.
     *
     * @throws UsageException if it has no such node
     */
    public static NodeConfig nodeConfig(Config config, NodeId node) {
        return UsageException.ifInvalid(() -> NodeConfigs.of(config, node));
    }

    /** The mistakes in a config, and in the files and ports that it names for these nodes. */
    public static List<Mistake> mistakes(Config config, Collection<NodeId> nodes) {
        Set<Mistake> mistakes = new LinkedHashSet<>(config.mistakes());
        nodes.forEach(node -> mistakes.addAll(NodeFiles.mistakes(config, node)));
        nodes.forEach(node -> mistakes.addAll(NodePorts.mistakes(config, node)));
        return List.copyOf(mistakes);
    }

    /** Throws a {@link UsageException} that lists all mistakes, if there are any. */
    public static void refuse(List<Mistake> mistakes) {
        if (!mistakes.isEmpty()) {
            throw new UsageException(ConfigError.summary(mistakes));
        }
    }
}
