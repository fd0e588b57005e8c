package io.quorate.kv.protocol;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for a connection that could not be created, because the endpoint is no valid host or a TLS file was being
 * replaced. Until {@link #reconnect} succeeds, every call fails as if no node listened there.
 */
final class NoConnection implements KvConnection {

    private final Supplier<KvConnection> connect;
    private volatile @Nullable KvConnection connection;
    private volatile String reason;
    private boolean closed;

    /**
     * @param connect makes another attempt to create the connection; throws {@link IllegalArgumentException} if that
     *     fails
     */
    NoConnection(String reason, Supplier<KvConnection> connect) {
        this.reason = reason;
        this.connect = connect;
    }

    private KvFailure failure() {
        return KvFailure.silence(KvErrorCode.UNAVAILABLE, reason, false);
    }

    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        KvConnection current = connection;
        return current == null
                ? CompletableFuture.failedFuture(failure())
                : current.call(method, request, timeoutNanos);
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
        KvConnection current = connection;
        if (current == null) {
            sink.fail(failure());
            return KvStream.NOTHING;
        }
        return current.open(method, request, replies, sink);
    }

    @Override
    public synchronized void reconnect() {
        KvConnection current = connection;
        if (current != null) {
            current.reconnect();
        } else if (!closed) {
            try {
                connection = connect.get();
            } catch (IllegalArgumentException e) {
                reason = String.valueOf(e.getMessage());
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        KvConnection current = connection;
        if (current != null) {
            current.close();
        }
    }

    @Override
    public void awaitEnd() throws InterruptedException {
        KvConnection current = connection;
        if (current != null) {
            current.awaitEnd();
        }
    }
}
