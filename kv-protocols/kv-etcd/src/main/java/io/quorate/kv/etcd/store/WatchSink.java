package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.program.KeySpan;
import io.quorate.kv.etcd.v3.WatchResponse;

/** Receives the responses of a {@link WatchStream}. One thread calls it, and must not be blocked. */
public interface WatchSink {

    /**
     * Whether the client keeps up with the responses. After this returns false, no events are sent until
     * {@link WatchStream#onReady} is called. Replies to requests are still sent, so the caller should stop reading
     * requests meanwhile.
     */
    boolean isReady();

    void send(WatchResponse response);

    /** Whether the client may read these keys now. It is asked before each response. */
    default boolean mayRead(KeySpan span) {
        return true;
    }

    /** A watch was refused or cancelled, since the client may not read its keys. */
    default void onDenied(KeySpan span) {}

    /** Begins a response that may be too large for the memory. */
    default SpooledReply openReply() {
        return SpooledReply.NONE;
    }

    /** Sends a response that {@link #openReply} has begun, and closes {@code spooled} later. */
    default void send(WatchResponse response, SpooledReply spooled) {
        send(response);
    }

    /** The store has ended the stream; nothing follows. */
    void fail(EtcdException failure);
}
