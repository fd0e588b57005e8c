package io.quorate.admin.service;

/** Takes the replies of a stream to its caller. It is called by one thread at a time. */
public interface ReplySink<A> {

    /** Whether it can accept a reply now. If not, its owner calls {@link OutgoingStream#wake}. */
    boolean hasRoom();

    void send(A reply);

    /** The stream is complete. No other method is called after this. */
    void end();

    /** The stream has failed. No other method is called after this. */
    void fail(Throwable failure);
}
