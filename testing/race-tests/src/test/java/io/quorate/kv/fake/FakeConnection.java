package io.quorate.kv.fake;

import com.google.protobuf.Message;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A connection whose node is a function. */
public final class FakeConnection implements KvConnection {

    /** The node's side of streams. */
    public interface Streams {
        KvStream open(Message request, int replies, KvSink<Message> sink);
    }

    private final Function<Message, CompletableFuture<? extends Message>> calls;
    private final Streams streams;
    private volatile boolean closed;

    /** A connection to a node that never answers. */
    public FakeConnection() {
        this(request -> new CompletableFuture<>());
    }

    public FakeConnection(Function<Message, CompletableFuture<? extends Message>> calls) {
        this(calls, (request, replies, sink) -> KvStream.NOTHING);
    }

    public FakeConnection(Function<Message, CompletableFuture<? extends Message>> calls, Streams streams) {
        this.calls = calls;
        this.streams = streams;
    }

    /** Adds a connection to a collection, and returns it. */
    public FakeConnection listedIn(Collection<FakeConnection> all) {
        all.add(this);
        return this;
    }

    public static boolean areClosed(Collection<FakeConnection> all) {
        return all.stream().allMatch(connection -> connection.closed);
    }

    // The node answers each request with the reply of its method.
    @SuppressWarnings("unchecked")
    @Override
    public <Q extends Message, A extends Message> CompletableFuture<A> call(
            KvMethod<Q, A> method, Q request, long timeoutNanos) {
        return closed
                ? CompletableFuture.failedFuture(KvFailure.silence(KvErrorCode.UNAVAILABLE, "closed", false))
                : (CompletableFuture<A>) calls.apply(request);
    }

    // The node sends the replies of the method.
    @SuppressWarnings("unchecked")
    @Override
    public <Q extends Message, A extends Message> KvStream open(
            KvMethod<Q, A> method, Q request, int replies, KvSink<A> sink) {
        return streams.open(request, replies, (KvSink<Message>) sink);
    }

    @Override
    public void reconnect() {}

    @Override
    public void close() {
        closed = true;
    }

    @Override
    public void awaitEnd() {}
}
