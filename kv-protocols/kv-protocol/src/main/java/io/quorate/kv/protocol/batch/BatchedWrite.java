package io.quorate.kv.protocol.batch;

import io.quorate.kv.v1.ProgramCall;

/**
 * The requests of several clients that are written in one call of a program. A request is <em>abandoned</em> once its
 * client has given up. Only the {@link CallLoop} calls the methods.
 */
public interface BatchedWrite {

    /** The call with the requests that have not been dropped. */
    ProgramCall call();

    /**
     * Drops the abandoned requests, and returns whether there were any. It is called only while no attempt of the write
     * can have taken effect.
     */
    boolean dropAbandoned();

    /** Whether no request is left for which a client waits. */
    boolean isAbandoned();

    /** Takes the version at which the call has run, before its reply is passed on. */
    default void onWritten(long version) {}
}
