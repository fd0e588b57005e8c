package io.quorate.kv.resp.subscriber;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.BufferLimit;

/**
 * Encoded bytes that wait to be sent to one or more connections of an event loop. Their memory is counted once, for as
 * long as any connection holds them.
 */
public final class SharedBytes {

    private static final int OBJECT_BYTES = 96;

    private final Bytes bytes;
    private final BufferLimit.Share memory;
    private int holders;

    public SharedBytes(Bytes bytes, BufferLimit.Share memory) {
        this.bytes = bytes;
        this.memory = memory;
    }

    public Bytes bytes() {
        return bytes;
    }

    public void retain() {
        if (holders++ == 0) {
            memory.add((long) OBJECT_BYTES + bytes.size());
        }
    }

    public void release() {
        if (--holders == 0) {
            memory.add(-((long) OBJECT_BYTES + bytes.size()));
        }
    }
}
