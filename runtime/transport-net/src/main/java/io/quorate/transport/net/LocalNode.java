package io.quorate.transport.net;

import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import io.quorate.api.TransportLimits;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The facts about this node that all its connections share.
 *
 * @param handshake this node's identity
 * @param settings the transport's settings
 * @param limits the limits for payloads and queues
 * @param carriesLargePayloads see {@link Network#carriesLargePayloads}
 */
public record LocalNode(
        Handshake handshake, NetSettings settings, TransportLimits limits, boolean carriesLargePayloads) {

    /** The size of the largest payload that this node sends and receives. */
    public int carriedBytesMax() {
        return Math.max(limits.payloadBytesMax(), carriesLargePayloads ? TransportLimits.CARRIED_BYTES_MAX : 0);
    }

    /** The handshake with which that of a peer must agree. */
    public Handshake handshakeFor(Greeting theirs) {
        return carriesLargePayloads ? handshake.withPayloadLimitOf(theirs.handshake()) : handshake;
    }

    /**
     * The greeting that this node sends when it calls {@code to}; if {@code to} is empty, the greeting with which it
     * answers a caller.
     */
    public Greeting greeting(Optional<NodeId> to) {
        return new Greeting(handshake, to, keepaliveMillis());
    }

    /** The interval between this node's keep-alives, in milliseconds. */
    public int keepaliveMillis() {
        return Math.toIntExact(TimeUnit.NANOSECONDS.toMillis(settings.keepaliveNanos()));
    }

    /**
     * How long a read may wait for the other side: {@code keepalive_timeout}, but at least two of the other side's
     * keep-alive intervals.
     */
    public int readTimeoutMillis(Greeting theirs) {
        return Math.toIntExact(TimeUnit.NANOSECONDS.toMillis(patienceNanos(theirs)));
    }

    /** {@link #readTimeoutMillis} in nanoseconds. */
    public long patienceNanos(Greeting theirs) {
        return Math.max(settings.keepaliveTimeoutNanos(), TimeUnit.MILLISECONDS.toNanos(2L * theirs.keepaliveMillis()));
    }

    /** How long a new connection waits for the echo behind its {@link OutboundState#padding}. */
    public long paddingTimeoutNanos() {
        return Math.max(settings.keepaliveTimeoutNanos(), settings.connectTimeoutNanos());
    }
}
