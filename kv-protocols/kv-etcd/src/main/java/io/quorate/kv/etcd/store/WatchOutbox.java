package io.quorate.kv.etcd.store;

import io.quorate.kv.etcd.v3.WatchResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The queue of responses that one watch stream has not sent to its client yet. */
final class WatchOutbox {

    private static final int OVERHEAD_BYTES = 64;

    /** The watcher is null unless the response needs the right to its keys. */
    private record Queued(
            WatchResponse response,
            SpooledReply spooled,
            @Nullable Watcher watcher) {}

    private final WatchSink sink;
    private final WatchMemory memory;
    private final Deque<Queued> queue = new ArrayDeque<>(1);
    private long bytes;

    WatchOutbox(WatchSink sink, WatchMemory memory) {
        this.sink = sink;
        this.memory = memory;
    }

    /** Whether the queue is empty, and the client is ready for more responses. */
    boolean isDrained() {
        return queue.isEmpty() && sink.isReady();
    }

    /** Whether a response of any size can be sent now. */
    private boolean isIdle() {
        return isDrained() && memory.canSend();
    }

    boolean hasRoomFor(long more) {
        return isIdle() || memory.canQueue(bytes, more + OVERHEAD_BYTES);
    }

    /** Sends a response, or queues it. This method ignores the memory limit. */
    void add(WatchResponse response) {
        add(response, SpooledReply.NONE, null);
    }

    void add(WatchResponse response, SpooledReply spooled, @Nullable Watcher watcher) {
        if (isIdle()) {
            send(response, spooled, watcher);
        } else {
            queue.add(new Queued(response, spooled, watcher));
            count(OVERHEAD_BYTES + (long) response.getSerializedSize());
            flush();
        }
    }

    void flush() {
        while (!queue.isEmpty() && sink.isReady()) {
            Queued first = queue.removeFirst();
            count(-OVERHEAD_BYTES - (long) first.response().getSerializedSize());
            send(first.response(), first.spooled(), first.watcher());
        }
    }

    /** The right is checked last, since it may have been lost while the response was queued. */
    private void send(WatchResponse response, SpooledReply spooled, @Nullable Watcher watcher) {
        if (watcher == null || (!watcher.isDenied && sink.mayRead(watcher.span))) {
            sink.send(response, spooled);
            return;
        }
        spooled.close();
        if (!watcher.isDenied) {
            watcher.isDenied = true;
            sink.onDenied(watcher.span);
            sink.send(watcher.stream.denial(watcher));
        }
    }

    private void count(long difference) {
        bytes += difference;
        memory.addQueued(difference);
    }

    void discard() {
        queue.forEach(unsent -> unsent.spooled().close());
        queue.clear();
        count(-bytes);
    }
}
