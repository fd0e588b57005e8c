package io.quorate.transport.net;

import io.quorate.api.Handshake;
import io.quorate.api.NodeId;
import io.quorate.api.TransportLimits;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * This node, as all its connections see it.
 *
 * @param handshake its identity
 * @param settings the transport's settings
 * @param limits the bounds
 */
public record LocalNode(Handshake handshake, NetSettings settings, TransportLimits limits) {

    /** Its greeting to {@code to}, or its answer if that is absent. */
    public Greeting greeting(Optional<NodeId> to) {
        return new Greeting(handshake, to, keepaliveMillis());
    }

    /** How often it sends a beat, in milliseconds. */
    public int keepaliveMillis() {
        return Math.toIntExact(TimeUnit.NANOSECONDS.toMillis(settings.keepaliveNanos()));
    }

    /**
     * How long a read may wait for the other side: {@code keepalive_timeout}, but at least two of
     * the other side's keep-alive intervals.
     */
    public int readTimeoutMillis(Greeting theirs) {
        return Math.toIntExact(TimeUnit.NANOSECONDS.toMillis(patienceNanos(theirs)));
    }

    /** {@link #readTimeoutMillis} in nanoseconds. */
    public long patienceNanos(Greeting theirs) {
        return Math.max(
                settings.keepaliveTimeoutNanos(),
                TimeUnit.MILLISECONDS.toNanos(2L * theirs.keepaliveMillis()));
    }
}
