package io.quorate.server.status;

import io.quorate.kv.v1.StatusReply;

/**
 * A bean that adds its fields to the node's status. Parts run in the order of their {@code @Order}:
 * the engine's first, and those that override its health last.
 */
public interface StatusPart {

    /** Any thread may call it. It must not block. */
    void addTo(StatusReply.Builder status);

    /** Appends a clause to the explanation of a status. */
    static void explain(StatusReply.Builder status, String clause) {
        status.setExplanation(status.getExplanation() + "; " + clause);
    }
}
