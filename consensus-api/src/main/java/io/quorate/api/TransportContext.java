package io.quorate.api;

import java.util.List;

/**
 * Everything that a transport is given.
 *
 * @param handshake the identity of this node
 * @param listenAddress where to listen, in the transport's own notation; port 0 selects a free port
 * @param peers the initial peers; the list may include this node
 * @param limits the limits for payloads and queues
 * @param settings the provider's own settings
 * @param names looks up the host names of peers
 */
public record TransportContext(
        Handshake handshake,
        String listenAddress,
        List<Member> peers,
        TransportLimits limits,
        Settings settings,
        NameService names) {

    public TransportContext {
        peers = List.copyOf(peers);
    }

    /** A context with the JVM's own name service. */
    public TransportContext(
            Handshake handshake, String listenAddress, List<Member> peers, TransportLimits limits, Settings settings) {
        this(handshake, listenAddress, peers, limits, settings, NameService.SYSTEM);
    }
}
