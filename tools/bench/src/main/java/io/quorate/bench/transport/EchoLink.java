package io.quorate.bench.transport;

import java.util.function.IntConsumer;

/** The client end of a connection whose other end echoes everything. */
interface EchoLink {

    /** Receives the echoes, one call at a time. */
    interface Receiver {
        /**
         * Reports that some envelopes (transport messages) of a batch have come back. {@code slot} identifies the batch
         * among those in flight; see {@link Traffic}.
         */
        void echoed(int slot, int envelopes);
    }

    /**
     * Prepares for new traffic, when none of the previous traffic is in flight.
     *
     * @return a function that sends the batch of a slot without blocking
     */
    IntConsumer prepare(Traffic traffic, Receiver receiver);

    /** The state of the connection, for error messages. */
    String describe();
}
