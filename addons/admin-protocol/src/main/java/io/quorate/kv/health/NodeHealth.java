package io.quorate.kv.health;

import io.quorate.kv.v1.StatusReply;
import java.util.Arrays;
import java.util.Locale;

/** The values of {@code StatusReply.health}: whether a node takes part in its cluster. */
public enum NodeHealth {
    /** The node is recovering its state, and does not serve clients yet. */
    STARTING,
    /** The node takes part in its cluster. */
    RUNNING,
    /** The node cannot apply the next command, because it lacks a program. */
    WAITING,
    /** The node has stopped permanently because of an error. */
    FAILED,
    /** The node has stopped because its state differs from that of the other replicas. */
    DIVERGED,
    /** The node was shut down. */
    CLOSED,
    /** A value that this build does not know, sent by a newer node. */
    UNKNOWN;

    /** The health that a node reports in its status. */
    public static NodeHealth of(StatusReply status) {
        return Arrays.stream(values())
                .filter(health -> health.word().equals(status.getHealth()))
                .findFirst()
                .orElse(UNKNOWN);
    }

    /** The value on the wire, such as {@code running}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the node has stopped applying commands, although its process still answers. */
    public boolean isStopped() {
        return this == WAITING || this == FAILED || this == DIVERGED || this == CLOSED;
    }
}
