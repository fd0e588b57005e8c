package io.quorate.kv.protocol;

import com.google.protobuf.Message;
import java.util.concurrent.CompletableFuture;

/**
 * A client's connection to one node. It connects on first use, and reconnects after each failure. Thread-safe; only
 * {@link #awaitEnd} blocks.
 */
public interface KvConnection {

    /**
     * Makes a call that has one reply.
     *
     * @param timeoutNanos how long to wait for the reply
     * @return a future of the reply. It fails with a {@link KvFailure} for every kind of error; the method itself never
     *     throws. Callbacks on the future may block. Cancelling it drops the call if that has not been sent
     */
    <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos);

    /**
     * Opens a stream with flow control: the sink receives no more replies than were requested. Never throws; failures
     * go to the sink.
     *
     * @param replies the number of replies to request at first; each {@link KvStream#wake} requests one more
     * @param sink receives the replies; its {@link KvSink#hasRoom} is not consulted. It may ignore replies that arrive
     *     after {@link KvStream#cancel}
     */
    <Q extends Message, A extends Message> KvStream open(KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink);

    /**
     * Resets the backoff after a failed connection attempt, so that the next call connects at once. Callers apply their
     * own backoff.
     */
    void reconnect();

    /** Whether a call would be sent at once, without waiting for a new connection. */
    default boolean isConnected() {
        return true;
    }

    /**
     * Starts to connect and loads the classes that calls need, so that the first call is fast. Does not wait for the
     * node.
     */
    default void prepare() {}

    /** Closes the connection, and fails the calls in flight. */
    void close();

    /** Waits a bounded time for {@link #close} to finish. */
    void awaitEnd() throws InterruptedException;
}
