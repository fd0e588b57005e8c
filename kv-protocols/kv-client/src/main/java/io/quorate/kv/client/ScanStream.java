package io.quorate.kv.client;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.RangeReply;
import org.jspecify.annotations.Nullable;

/** One stream of a scan's pages, from one node. */
final class ScanStream implements KvSink<RangeReply> {

    private final ScanPages owner;
    private final String endpoint;
    private @Nullable KvStream opened;

    /**
     * The number of pages requested with {@link #requestPage}, in addition to the initial pages that opening the stream
     * requests.
     */
    private int wanted;

    private boolean cancelled;

    ScanStream(ScanPages owner, String endpoint) {
        this.owner = owner;
        this.endpoint = endpoint;
    }

    String endpoint() {
        return endpoint;
    }

    /**
     * Sets the stream's handle. Pages can arrive before the handle exists, so this passes on any page requests and any
     * cancellation that were made in the meantime.
     */
    void attach(KvStream handle) {
        boolean isCancelled;
        int more;
        synchronized (this) {
            opened = handle;
            isCancelled = cancelled;
            more = wanted;
        }
        for (int i = 0; i < more; i++) {
            handle.wake();
        }
        if (isCancelled) {
            handle.cancel();
        }
    }

    /** Requests one more page. */
    void requestPage() {
        KvStream current;
        synchronized (this) {
            current = opened;
            wanted++;
        }
        if (current != null) {
            current.wake();
        }
    }

    void cancel() {
        KvStream current;
        synchronized (this) {
            cancelled = true;
            current = opened;
        }
        if (current != null) {
            current.cancel();
        }
    }

    @Override
    public boolean hasRoom() {
        return true;
    }

    @Override
    public void send(RangeReply page) {
        owner.onPage(this, page);
    }

    @Override
    public void end() {
        fail(KvFailure.silence(KvErrorCode.UNAVAILABLE, "it ended the stream", false));
    }

    @Override
    public void fail(KvFailure problem) {
        owner.onStreamFailed(this, problem);
    }
}
