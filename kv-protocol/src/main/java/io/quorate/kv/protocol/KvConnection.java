package io.quorate.kv.protocol;

import com.google.protobuf.Message;
import java.util.concurrent.CompletableFuture;

/**
 * A client's connection to one node. It connects at its first use, and again after each loss. Any
 * thread can call its methods; only {@link #awaitEnd} blocks.
 */
public interface KvConnection {

    /**
     * Makes a call that has one reply.
     *
     * @param timeoutNanos how long to wait for the reply
     * @return the reply; or exceptionally a {@link KvFailure} for every kind of error; the method
     *     itself throws nothing. Callbacks may block their thread
     */
    <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos);

    /**
     * Opens a stream. The sink gets no more replies than were asked for. Throws nothing: failures
     * go to the sink.
     *
     * @param replies how many replies to ask for at first; each {@link KvStream#wake} asks for one
     *     more
     * @param sink gets the replies, without a question whether it has room; it may ignore those
     *     after {@link KvStream#cancel}
     */
    <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink);

    /**
     * Lets the next call connect again at once if the last attempt has failed: callers decide how
     * long to leave a node alone.
     */
    void reconnect();

    /**
     * Begins to connect and loads what calls need, so the first one is quick. Waits for no node.
     */
    default void prepare() {}

    /** Closes the connection. Calls under way end. */
    void close();

    /** Waits a while for the end after {@link #close}. */
    void awaitEnd() throws InterruptedException;
}
