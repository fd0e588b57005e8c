package io.quorate.admin.json;

import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.health.NodeRole;
import io.quorate.kv.v1.StatusReply;

/** Corrects the status of a node whose replica has stopped, but whose process still answers. */
public final class StoppedNodes {

    private StoppedNodes() {}

    /**
     * Clears the role and the leader in the status of a stopped replica. A replica that waits for a program still
     * reports those of its engine. Any other status is returned unchanged.
     */
    public static StatusReply withoutRole(StatusReply reply) {
        return NodeHealth.of(reply).isStopped()
                ? reply.toBuilder()
                        .setRole(NodeRole.NONE.word())
                        .setLeading(false)
                        .setLeader(0)
                        .build()
                : reply;
    }
}
