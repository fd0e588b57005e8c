package io.quorate.server.node;

import io.quorate.server.config.NodeConfig;
import io.quorate.server.repair.NodeRepair;

/**
 * Replaces the state of a stopped node with that of another replica, even if the node's files are
 * damaged.
 */
public final class NodeRebuild {

    private NodeRebuild() {}

    /**
     * Fetches another member's state for the stopped node, and sets the node's old state aside.
     * Returns the position of the new state. See {@link NodeRepair#rebuild}.
     */
    public static long prepare(NodeConfig config) {
        return new NodeRepair(config, new NodeParts(config)).rebuild();
    }
}
