package io.quorate.server.access;

import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes on the replies of a stream only as long as the caller is still authorized. */
final class GuardedSink<A> implements KvSink<A> {

    private final KvSink<A> sink;
    private final Supplier<Optional<KvFailure>> refusal;
    private @Nullable KvStream stream;
    private boolean refused;

    GuardedSink(KvSink<A> sink, Supplier<Optional<KvFailure>> refusal) {
        this.sink = sink;
        this.refusal = refusal;
    }

    /**
     * Sets the stream to cancel when the caller loses its authorization; cancels it at once if that
     * has already happened.
     */
    void follow(KvStream followed) {
        boolean ends;
        synchronized (this) {
            stream = followed;
            ends = refused;
        }
        if (ends) {
            followed.cancel();
        }
    }

    @Override
    public boolean hasRoom() {
        return !isRefused() && sink.hasRoom();
    }

    private synchronized boolean isRefused() {
        return refused;
    }

    @Override
    public void send(A reply) {
        if (isRefused()) {
            return;
        }
        Optional<KvFailure> failure = refusal.get();
        if (failure.isEmpty()) {
            sink.send(reply);
            return;
        }
        KvStream ended;
        synchronized (this) {
            refused = true;
            ended = stream;
        }
        sink.fail(failure.get());
        if (ended != null) {
            ended.cancel();
        }
    }

    @Override
    public void end() {
        if (!isRefused()) {
            sink.end();
        }
    }

    @Override
    public void fail(KvFailure failure) {
        if (!isRefused()) {
            sink.fail(failure);
        }
    }
}
