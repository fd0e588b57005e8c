package io.quorate.server.json;

import io.quorate.kv.v1.StatusReply;
import java.util.Set;

/** The status of nodes whose replicas have stopped, as long as their processes still answer. */
public final class StoppedNodes {

    private static final Set<String> HEALTH = Set.of("failed", "diverged", "closed", "waiting");

    private StoppedNodes() {}

    /** Whether a node takes no part in its cluster any more. */
    public static boolean include(StatusReply reply) {
        return HEALTH.contains(reply.getHealth());
    }

    /** The same status, but without the role that nodes of older versions continue to report. */
    public static StatusReply withoutRole(StatusReply reply) {
        return include(reply)
                ? reply.toBuilder().setRole("none").setLeading(false).setLeader(0).build()
                : reply;
    }
}
