package io.quorate.server.node;

import io.quorate.server.config.NodeConfig;
import io.quorate.server.repair.NodeRepair;

/** Gives a stopped node the state of another replica, even if its files are damaged. */
public final class NodeRebuild {

    private NodeRebuild() {}

    /** See {@link NodeRepair#rebuild}. */
    public static long prepare(NodeConfig config) {
        return new NodeRepair(config, new NodeParts(config)).rebuild();
    }
}
