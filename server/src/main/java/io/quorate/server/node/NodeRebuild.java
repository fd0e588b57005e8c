package io.quorate.server.node;

import io.quorate.server.config.NodeConfig;
import io.quorate.server.repair.NodeRepair;

/**
 * Replaces the state of a stopped node with that of another replica, even if the node's files are
 * damaged.
 */
public final class NodeRebuild {

    private NodeRebuild() {}

    /** See {@link NodeRepair#rebuild}. */
    public static long prepare(NodeConfig config) {
        return new NodeRepair(config, new NodeParts(config)).rebuild();
    }
}
