package io.quorate.runtime;

import io.quorate.api.Bytes;

/**
 * Encodes and decodes the messages of a core.
 *
 * @param <M> the messages
 */
public interface MessageCodec<M> {

    Bytes encode(M message);

    /**
     * Decodes a message.
     *
     * @throws IllegalArgumentException if the bytes are not a valid message. No other exception is thrown, and memory
     *     use is at most a small multiple of the input size
     */
    M decode(Bytes bytes);
}
