package io.quorate.transport.net;

import io.quorate.api.Channel;
import io.quorate.api.HostPort;

/** The part of a {@link NetTransport} that depends on the protocol: how it listens and sends. */
@FunctionalInterface
public interface Network {

    /**
     * Starts to listen.
     *
     * @param address this node's address
     * @param inbound admits incoming connections, and delivers their envelopes
     * @throws io.quorate.api.ConsensusException with {@link io.quorate.api.ConsensusError.Invalid} if it cannot listen;
     *     it then holds no port and no thread
     */
    Running start(HostPort address, Inbound inbound);

    /**
     * Whether it receives payloads of up to {@link LocalNode#carriedBytesMax}, instead of only up to its own limit.
     * Otherwise, nodes with different payload limits refuse each other.
     */
    default boolean carriesLargePayloads() {
        return false;
    }

    /** A network between its start and its close. */
    interface Running {

        /** This node's address, with the actual port. */
        HostPort address();

        /** Creates the unopened sender for one peer and channel. Called once for each pair. */
        Outbound outbound(Link link, Channel channel);

        /**
         * Releases the port and closes all incoming connections, if possible before the deadline. Every
         * {@link Outbound} is already closed.
         */
        void stop(long deadlineNanos);

        /**
         * Stops all threads, and waits for all but the calling thread to exit, at most until the deadline. Called after
         * {@link #stop}. A listener that blocks may still be running, and must be interrupted.
         */
        void close(long deadlineNanos);
    }
}
