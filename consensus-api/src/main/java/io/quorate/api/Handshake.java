package io.quorate.api;

import java.util.Optional;
import java.util.UUID;

/**
 * The data that two nodes exchange before the first envelope.
 *
 * @param cluster the cluster
 * @param node the node that sends this handshake
 * @param incarnation a random number that tells this node from others with its ID. It may change with each start; a
 *     transport only {@linkplain EnvelopeListener passes it on}
 * @param engine the engine's name
 * @param protocolVersion the version of the engine's messages
 * @param payloadBytesMax this node's {@link TransportLimits#payloadBytesMax}
 */
public record Handshake(
        ClusterId cluster, NodeId node, UUID incarnation, String engine, int protocolVersion, int payloadBytesMax) {

    /**
     * Compares the handshake of {@code peer} with this one, and returns the reason to refuse it; empty if it is
     * accepted. The error names the difference, with this node's value as the expected one.
     *
     * @param expectedNode the node that should be at the other end
     */
    public Optional<ConsensusError> refuse(Handshake peer, NodeId expectedNode) {
        if (!cluster.equals(peer.cluster)) {
            return mismatch("cluster", cluster.name(), peer.cluster.name());
        }
        if (!expectedNode.equals(peer.node)) {
            return mismatch("node", expectedNode, peer.node);
        }
        if (!engine.equals(peer.engine)) {
            return mismatch("engine", engine, peer.engine);
        }
        if (protocolVersion != peer.protocolVersion) {
            return mismatch("protocol version", protocolVersion, peer.protocolVersion);
        }
        if (payloadBytesMax != peer.payloadBytesMax) {
            return mismatch("payload limit", payloadBytesMax, peer.payloadBytesMax);
        }
        return Optional.empty();
    }

    /**
     * A copy with the payload limit of {@code peer}, which {@link #refuse} then accepts: for transports that
     * {@linkplain Transport#carriedBytesMax carry} more than their own limit.
     */
    public Handshake withPayloadLimitOf(Handshake peer) {
        return new Handshake(cluster, node, incarnation, engine, protocolVersion, peer.payloadBytesMax);
    }

    private static Optional<ConsensusError> mismatch(String what, Object expected, Object actual) {
        return Optional.of(new ConsensusError.Mismatch(what, expected.toString(), actual.toString()));
    }
}
