package io.quorate.kv.protocol.meter;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Requester;
import java.util.List;

/**
 * The details of a request. They are read only if it is slow, sampled or monitored, and only while it is recorded. So a
 * front end's own object for a request can compute them on demand.
 */
public interface MeteredRequest {

    Requester requester();

    /** The first key; {@link KeyName#NONE} if there is none. */
    default KeyName key() {
        return KeyName.NONE;
    }

    /** The size of the request and its reply together. */
    default long bytes() {
        return 0;
    }

    /** The command and its arguments, without secrets. Only the request's own protocol shows them. */
    default List<Bytes> arguments() {
        return List.of();
    }

    /** See {@link Culprit#fingerprint}. */
    default long fingerprint() {
        return 0;
    }
}
