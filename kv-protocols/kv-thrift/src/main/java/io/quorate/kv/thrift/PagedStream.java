package io.quorate.kv.thrift;

import com.google.protobuf.Message;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Emulates a stream at the client by fetching each reply with a separate call. Only one call is in flight at a time, so
 * the sink is called by one thread at a time, and without a lock.
 */
final class PagedStream<Q extends Message, A extends Message> implements KvStream {

    private static final long PAGE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final KvConnection connection;
    private final KvMethod<Q, A> method;
    private final KvSink<A> sink;
    private Q request;
    private int wanted;
    private boolean fetching;
    private boolean finished;

    PagedStream(KvConnection connection, KvMethod<Q, A> method, Q request, int wanted, KvSink<A> sink) {
        this.connection = connection;
        this.method = method;
        this.request = request;
        this.wanted = wanted;
        this.sink = sink;
    }

    void begin() {
        fetchNext();
    }

    @Override
    public void wake() {
        synchronized (this) {
            wanted++;
        }
        fetchNext();
    }

    private void fetchNext() {
        Q next;
        synchronized (this) {
            if (finished || fetching || wanted == 0) {
                return;
            }
            fetching = true;
            wanted--;
            next = request;
        }
        connection.call(method, next, PAGE_TIMEOUT_NANOS).whenComplete(this::onPage);
    }

    private void onPage(@Nullable A reply, @Nullable Throwable failure) {
        if (isFinished()) {
            return;
        }
        if (failure != null || reply == null) {
            cancel();
            sink.fail(KvFailure.of(failure == null ? new IllegalStateException("no page") : failure));
            return;
        }
        sink.send(reply);
        Optional<Q> next;
        synchronized (this) {
            next = finished ? Optional.empty() : method.next(request, reply);
            if (next.isPresent()) {
                request = next.get();
                fetching = false;
            }
        }
        if (next.isPresent()) {
            fetchNext();
        } else if (!isFinished()) {
            cancel();
            sink.end();
        }
    }

    private synchronized boolean isFinished() {
        return finished;
    }

    @Override
    public synchronized void cancel() {
        finished = true;
    }
}
