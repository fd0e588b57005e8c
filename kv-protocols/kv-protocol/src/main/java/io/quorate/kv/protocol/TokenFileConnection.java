package io.quorate.kv.protocol;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A connection whose token comes from a file. If the node refuses the token, and the file now holds a different token,
 * this reconnects with the new one. A refused call had no effect, so it is repeated. A refused stream fails as
 * {@code UNAVAILABLE}, after which watches and scans resume by themselves.
 */
final class TokenFileConnection implements KvConnection {

    private record Opened(KvToken token, KvConnection connection) {}

    private final Function<KvToken, KvConnection> connect;
    private volatile Opened current;

    /**
     * The connection that uses the token from before the last token change. It stays open, so that its calls in flight
     * can finish.
     */
    private volatile @Nullable KvConnection previous;

    private boolean closed;

    TokenFileConnection(KvToken token, Function<KvToken, KvConnection> connect) {
        KvToken present = token.reread();
        this.connect = connect;
        this.current = new Opened(present, connect.apply(present));
    }

    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        Opened used = current;
        long deadlineNanos = System.nanoTime() + timeoutNanos;
        CompletableFuture<A> result = new CompletableFuture<>();
        used.connection().call(method, request, timeoutNanos).whenComplete((reply, failure) -> {
            if (failure == null || !isRenewedAfter(used, KvFailure.of(failure))) {
                complete(result, reply, failure);
                return;
            }
            long left = Math.max(1, deadlineNanos - System.nanoTime());
            current.connection()
                    .call(method, request, left)
                    .whenComplete((next, again) -> complete(result, next, again));
        });
        return result;
    }

    private static <A> void complete(CompletableFuture<A> result, A reply, @Nullable Throwable failure) {
        if (failure == null) {
            result.complete(reply);
        } else {
            result.completeExceptionally(failure);
        }
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
        Opened used = current;
        return used.connection().open(method, request, replies, new Resuming<>(used, sink));
    }

    /** Whether the failure is a refusal of the token, and another token is in use by now. */
    private boolean isRenewedAfter(Opened used, KvFailure failure) {
        String code = failure.detail().getCode();
        boolean isDenied = code.equals(KvErrorCode.UNAUTHENTICATED) || code.equals(KvErrorCode.PERMISSION_DENIED);
        if (!isDenied || !failure.isAnswer() || failure.detail().getOutcomeUnknown()) {
            return false;
        }
        renew();
        return !current.token().equals(used.token());
    }

    private void renew() {
        KvConnection outdated;
        synchronized (this) {
            KvToken present = current.token().reread();
            if (closed || present.equals(current.token())) {
                return;
            }
            outdated = previous;
            previous = current.connection();
            current = new Opened(present, connect.apply(present));
        }
        if (outdated != null) {
            outdated.close();
        }
    }

    @Override
    public void reconnect() {
        current.connection().reconnect();
    }

    @Override
    public void prepare() {
        current.connection().prepare();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        current.connection().close();
        KvConnection before = previous;
        if (before != null) {
            before.close();
        }
    }

    @Override
    public void awaitEnd() throws InterruptedException {
        current.connection().awaitEnd();
        KvConnection before = previous;
        if (before != null) {
            before.awaitEnd();
        }
    }

    /**
     * Wraps the sink of a stream. If the node refuses a token that has since been replaced in its file, reports a
     * retryable failure instead.
     */
    private final class Resuming<A> implements KvSink<A> {
        private final Opened used;
        private final KvSink<A> sink;

        Resuming(Opened used, KvSink<A> sink) {
            this.used = used;
            this.sink = sink;
        }

        @Override
        public boolean hasRoom() {
            return sink.hasRoom();
        }

        @Override
        public void send(A reply) {
            sink.send(reply);
        }

        @Override
        public void end() {
            sink.end();
        }

        @Override
        public void fail(KvFailure failure) {
            String message = "the token was replaced in its file; the next call uses the new one";
            sink.fail(
                    isRenewedAfter(used, failure)
                            ? KvFailure.answer(KvErrorCode.UNAVAILABLE, message, false)
                            : failure);
        }
    }
}
