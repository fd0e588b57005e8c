package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.Request;
import java.util.OptionalLong;

/** The client of one call to an {@link EtcdStore}. Any thread may call it; no method may block. */
@FunctionalInterface
public interface Sender {

    /** From then on a write is dropped, and its future fails, unless it may have reached a leader. */
    boolean hasGivenUp();

    /** The request as a {@link Request.Restricted}, if this client needs that. */
    default Request restrict(Request request) {
        return request;
    }

    /** The program has refused a restricted request. */
    default void onDenied() {}

    /** Takes the state's version of a write. If it is sent again, the last one counts. */
    default void onWritten(long position) {}

    /** Takes the number of keys that a revocation has deleted; empty if many, but not counted. */
    default void onRevoked(OptionalLong keys) {}
}
