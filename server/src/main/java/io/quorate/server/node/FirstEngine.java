package io.quorate.server.node;

import io.quorate.kv.v1.StatusReply;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.config.NodeFolder;
import io.quorate.server.peer.CurrentMembers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the engine for which an empty node creates its storage. All nodes must name the cluster's
 * first engine in their handshakes. A joining node therefore requests that name from the members:
 * the cluster may have changed its engine, and the node's own config may name the new one.
 */
final class FirstEngine {

    private static final Logger LOG = LoggerFactory.getLogger(FirstEngine.class);

    private FirstEngine() {}

    static String of(NodeConfig config) {
        boolean isLearner =
                config.members().stream()
                        .anyMatch(member -> member.id().equals(config.self()) && !member.isVoter());
        if (!isLearner || new NodeFolder(config.dataDirectory()).hasLog()) {
            return config.engine();
        }
        return CurrentMembers.ask(config).statuses().stream()
                .map(FirstEngine::of)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElseGet(() -> configured(config));
    }

    private static String configured(NodeConfig config) {
        LOG.warn(
                "node {} could not get the cluster's first engine from any member, so it takes {}; if the others refuse it for its engine, empty its folder and start it again while they are up",
                config.self(),
                config.engine());
        return config.engine();
    }

    /** The first engine of the cluster, as a member reports it. */
    static String of(StatusReply status) {
        return status.getGeneration() == 0 ? status.getEngine() : status.getFirstEngine();
    }
}
