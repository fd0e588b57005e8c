package io.quorate.kv.protocol.namespace;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.KvFailure;

/**
 * One end of a stream of messages between two nodes. The messages of each direction arrive whole, once and in order,
 * until either end closes the tunnel or it fails. Thread-safe; no method blocks.
 */
public interface Tunnel {

    /**
     * Receives what the other end does. Its methods are called one at a time, on any thread, also within a method of
     * the tunnel. They must not block.
     */
    interface Listener {

        void onMessage(Bytes message);

        /** The tunnel {@link #isReady} again. */
        void onReady();

        /** The other end has closed the tunnel, and all its messages have arrived. */
        void onClose();

        /**
         * The tunnel has broken, or has reached no replica. Messages may be lost.
         *
         * @param failure its outcome is unknown if the other end may have received a message
         */
        void onFailure(KvFailure failure);
    }

    /** Begins to deliver. Call it once, before any other method. */
    void start(Listener listener);

    /** Queues a message. Does nothing once the tunnel has ended. */
    void send(Bytes message);

    /** Whether few bytes wait to be sent. While more do, a sender should hold further ones back. */
    boolean isReady();

    /**
     * Pauses or resumes the delivery of messages; a tunnel begins by delivering. A pause soon makes the other end not
     * ready.
     */
    void setReading(boolean isReading);

    /** Ends both directions, after the queued messages. The listener is not called again. */
    void close();
}
