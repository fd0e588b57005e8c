package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.WatchReply;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves a streaming method as a single call: it takes one reply, and then cancels the stream. For a watch, it skips an
 * initial reply without changes, and so waits for changes or for the next heartbeat.
 */
final class PageSink<A extends Message> implements KvSink<A> {

    private final Consumer<A> onReply;
    private final Consumer<KvFailure> onFailure;
    private final A none;
    private boolean isFirst = true;
    private boolean done;
    private @Nullable KvStream stream;

    /** @param none the reply to use if the stream ends without one */
    PageSink(Consumer<A> onReply, Consumer<KvFailure> onFailure, A none) {
        this.onReply = onReply;
        this.onFailure = onFailure;
        this.none = none;
    }

    /** Sets the stream that this sink cancels once it has received a reply. */
    void attach(KvStream opened) {
        boolean finished;
        synchronized (this) {
            stream = opened;
            finished = done;
        }
        if (finished) {
            opened.cancel();
        }
    }

    /** Cancels the stream, because the client no longer waits. */
    void cancel() {
        finish();
    }

    @Override
    public synchronized boolean hasRoom() {
        return !done;
    }

    @Override
    public void send(A reply) {
        if (isWorthReturning(reply) && finish()) {
            onReply.accept(reply);
        }
    }

    private synchronized boolean isWorthReturning(A reply) {
        boolean first = isFirst;
        isFirst = false;
        return !first || !(reply instanceof WatchReply watch) || watch.getChangesCount() > 0;
    }

    @Override
    public void end() {
        if (finish()) {
            onReply.accept(none);
        }
    }

    @Override
    public void fail(KvFailure failure) {
        if (finish()) {
            onFailure.accept(failure);
        }
    }

    private boolean finish() {
        KvStream opened;
        synchronized (this) {
            if (done) {
                return false;
            }
            done = true;
            opened = stream;
        }
        if (opened != null) {
            opened.cancel();
        }
        return true;
    }
}
