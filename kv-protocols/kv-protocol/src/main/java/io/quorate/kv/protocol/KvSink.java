package io.quorate.kv.protocol;

/**
 * Receives the replies of a stream. It is called by one thread at a time, possibly before the method that opens the
 * stream has returned.
 *
 * @param <A> the reply
 */
public interface KvSink<A> {

    /**
     * Whether the sink can accept a reply now. If not, the sender pauses until the sink's owner calls
     * {@link KvStream#wake}.
     */
    boolean hasRoom();

    void send(A reply);

    /** The stream is complete. No other method is called after this. */
    void end();

    /** The stream has failed. No other method is called after this. */
    void fail(KvFailure failure);
}
