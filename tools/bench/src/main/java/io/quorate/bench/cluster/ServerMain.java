package io.quorate.bench.cluster;

import io.quorate.api.NodeId;
import io.quorate.server.config.Config;
import io.quorate.server.config.ConfigReader;
import io.quorate.server.config.LogConfig;
import io.quorate.server.config.NodeConfigs;
import io.quorate.server.log.Logging;
import io.quorate.server.node.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The main class of a key-value server in a child JVM. */
public final class ServerMain {

    private ServerMain() {}

    /**
     * Serves until the parent exits. The arguments are the config file, the node's ID, and settings
     * as {@code key=value}.
     */
    public static void main(String[] args) throws IOException {
        Logging.bridge();
        Config config =
                new ConfigReader()
                        .read(Path.of(args[0]), Map.of(), List.of(args).subList(2, args.length));
        Logging.apply(LogConfig.of(config));
        Node node = Node.start(NodeConfigs.of(config, NodeId.parse(args[1])));
        ChildJvm.awaitParentExit();
        node.close();
        System.exit(0);
    }
}
