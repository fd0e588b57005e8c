package io.quorate.admin.json;

import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.health.NodeRole;
import io.quorate.kv.v1.StatusReply;

/** Corrects the status of a node whose replica has stopped, but whose process still answers. */
public final class StoppedNodes {

    private StoppedNodes() {}

    /** Whether a node's replica has stopped. */
    public static boolean include(StatusReply reply) {
        return NodeHealth.of(reply).isStopped();
    }

    /**
     * Clears the role and the leader in the status of a stopped replica. Nodes of older versions
     * keep reporting a role after they stop. Any other status is returned unchanged.
     */
    public static StatusReply withoutRole(StatusReply reply) {
        return include(reply)
                ? reply.toBuilder()
                        .setRole(NodeRole.NONE.word())
                        .setLeading(false)
                        .setLeader(0)
                        .build()
                : reply;
    }
}
