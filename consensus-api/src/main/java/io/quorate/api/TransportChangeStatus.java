package io.quorate.api;

import java.util.Collections;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * How far a {@link TransportChange} is, as a node at step 1 or 2 sees it.
 *
 * @param target the new transport, for people, such as {@code grpc with TLS}
 * @param steps the step of this node and of each peer, in the order of their IDs: 0 before the change, 3 after it, and
 *     empty for a node that does not answer
 * @param safeStep 2 or 3, if the nodes below that step may now be restarted with it: all have the step before it, and
 *     reach each other at the port that it relies on
 * @param concern the same in words, with what to do next
 */
public record TransportChangeStatus(
        String target, Map<NodeId, OptionalInt> steps, OptionalInt safeStep, Concern concern) {

    public TransportChangeStatus {
        steps = Collections.unmodifiableMap(new TreeMap<>(steps));
    }
}
