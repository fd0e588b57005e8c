package io.quorate.kv.client;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.WatchReply;
import io.quorate.kv.v1.WatchRequest;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** One stream of a watch, from one node. It requests a new reply for each one that is consumed. */
final class WatchStream implements KvSink<WatchReply> {

    /** The maximum number of buffered replies. */
    private static final int REPLIES_MAX = 4;

    private final Queue<WatchEvent> events;
    private volatile @Nullable KvStream stream;

    private WatchStream(Queue<WatchEvent> events) {
        this.events = events;
    }

    static WatchStream open(KvConnection connection, WatchRequest request, Queue<WatchEvent> events) {
        WatchStream opened = new WatchStream(events);
        opened.stream = connection.open(KvMethod.WATCH, request, REPLIES_MAX, opened);
        return opened;
    }

    @Override
    public boolean hasRoom() {
        return true;
    }

    @Override
    public void send(WatchReply reply) {
        events.add(new WatchEvent(this, reply, null));
    }

    @Override
    public void fail(KvFailure failure) {
        events.add(new WatchEvent(this, null, failure));
    }

    @Override
    public void end() {
        fail(KvFailure.silence(KvErrorCode.UNAVAILABLE, "it ended the call", true));
    }

    void requestReply() {
        KvStream current = stream;
        if (current != null) {
            current.wake();
        }
    }

    void cancel() {
        KvStream current = stream;
        if (current != null) {
            current.cancel();
        }
    }
}
