package io.quorate.kv.client;

import com.google.protobuf.Message;
import io.quorate.calls.ClusterChoice;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.concurrent.CompletableFuture;

/**
 * A connection whose calls and streams pass through the client's {@link ClusterChoice}.
 *
 * @param connection names that choice in each call
 */
record ClusterConnection(ClusterChoice cluster, String endpoint, KvConnection connection) implements KvConnection {

    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        return cluster.call(
                endpoint, method.isAboutData(), timeoutNanos, nanos -> connection.call(method, request, nanos));
    }

    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
        Stream<Q, A> stream = new Stream<>(this, method, request, replies, sink);
        stream.open();
        return stream;
    }

    @Override
    public void reconnect() {
        connection.reconnect();
    }

    @Override
    public boolean isConnected() {
        return connection.isConnected();
    }

    @Override
    public void prepare() {
        connection.prepare();
    }

    @Override
    public void close() {
        connection.close();
    }

    @Override
    public void awaitEnd() throws InterruptedException {
        connection.awaitEnd();
    }

    /** A stream that is opened again if its refusal has led to a choice. */
    private static final class Stream<Q extends Message, A extends Message> implements KvStream {

        private final ClusterConnection at;
        private final KvMethod<Q, A> method;
        private final Q request;
        private final int replies;
        private final KvSink<A> sink;

        /** The stream of the latest attempt. A reply may arrive before it is known. */
        private volatile CompletableFuture<KvStream> current = new CompletableFuture<>();

        private volatile boolean hasReplied;
        private volatile boolean isCancelled;

        Stream(ClusterConnection at, KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
            this.at = at;
            this.method = method;
            this.request = request;
            this.replies = replies;
            this.sink = sink;
        }

        void open() {
            CompletableFuture<KvStream> opened = new CompletableFuture<>();
            current = opened;
            opened.complete(at.connection.open(method, request, replies, new Attempt(at.cluster.get())));
            if (isCancelled) {
                cancel();
            }
        }

        @Override
        public void wake() {
            current.thenAccept(KvStream::wake);
        }

        @Override
        public void cancel() {
            isCancelled = true;
            current.thenAccept(KvStream::cancel);
        }

        private final class Attempt implements KvSink<A> {

            private final String expected;

            Attempt(String expected) {
                this.expected = expected;
            }

            @Override
            public boolean hasRoom() {
                return sink.hasRoom();
            }

            @Override
            public void send(A reply) {
                hasReplied = true;
                at.cluster.onReply(at.endpoint);
                sink.send(reply);
            }

            @Override
            public void end() {
                sink.end();
            }

            @Override
            public void fail(KvFailure failure) {
                // Only the stream's owner knows where to go on after a reply.
                Runnable repeat = hasReplied ? () -> sink.fail(failure) : Stream.this::open;
                at.cluster.onFailure(at.endpoint, expected, failure, repeat, last -> sink.fail(KvFailure.of(last)));
            }
        }
    }
}
