package io.quorate.server.placement.moves;

import io.quorate.api.NodeId;

/**
 * A node, as a place for replicas.
 *
 * @param zone names the nodes that may fail together; it may be empty
 * @param freeBytes how much more data of groups it can take
 * @param heapBytes how much heap all its replicas may take
 */
public record Site(NodeId node, String zone, State state, long freeBytes, long heapBytes) {

    /** Whether a node gets, keeps or loses replicas. */
    public enum State {
        /** It may get and lose replicas. */
        OPEN,
        /** It may lose replicas. */
        FULL,
        /** It keeps those that it has, since it may come back. */
        DOWN,
        /** It loses all replicas, whether it is up or down. */
        DRAINED
    }
}
