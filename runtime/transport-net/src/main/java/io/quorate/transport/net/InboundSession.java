package io.quorate.transport.net;

import io.quorate.api.Envelope;
import java.util.List;

/** One admitted incoming connection, from {@link Inbound#admit} until it is closed. */
public interface InboundSession extends AutoCloseable {

    /**
     * Makes this the current connection from the calling peer on its channel, and ends the previous one. If this node
     * has no outgoing connection to that peer, it connects at once. Call this before {@link #deliver}.
     *
     * @param connection ended when a newer connection replaces it, or the peer is removed
     */
    void open(Inflow connection);

    /** Whether the listeners of a batch never block, so that an event loop may deliver it. */
    boolean isPrompt(List<Envelope> batch);

    /** Passes a batch to the listeners, unless a newer connection has replaced this one. */
    void deliver(List<Envelope> batch);

    /** Counts envelopes that arrived but cannot be delivered. */
    void drop(int envelopes);

    /** Must be called exactly once, when the connection has ended. */
    @Override
    void close();
}
