package io.quorate.bench.cluster;

import com.google.common.io.Closer;
import io.quorate.api.NodeId;
import io.quorate.bench.frame.FrameServer;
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
import java.util.concurrent.CompletableFuture;

/** The main class of a key-value server in a child JVM. */
public final class ServerMain {

    /** The only request: for the {@link Allocations}, which a node's status lacks. */
    static final byte ALLOCATIONS = 1;

    private ServerMain() {}

    /**
     * Serves until the parent exits. The arguments are the config file, the node's ID, a port for requests, and
     * settings as {@code key=value}.
     */
    public static void main(String[] args) throws IOException {
        Logging.bridge();
        Config config = new ConfigReader()
                .read(Path.of(args[0]), Map.of(), List.of(args).subList(3, args.length));
        Logging.apply(LogConfig.of(config));
        try (Closer closer = Closer.create()) {
            Allocations allocations = new Allocations();
            FrameServer.start(
                    Integer.parseInt(args[2]),
                    (kind, content) -> CompletableFuture.completedFuture(FrameServer.json(allocations.ofAllThreads())),
                    closer);
            closer.register(Node.start(NodeConfigs.of(config, NodeId.parse(args[1])))::close);
            ChildJvm.awaitParentExit();
        }
        System.exit(0);
    }
}
