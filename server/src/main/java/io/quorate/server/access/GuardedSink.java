package io.quorate.server.access;

import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import java.util.Optional;
import java.util.function.Supplier;

/** Passes on the replies of a stream only as long as the caller is still authorized. */
final class GuardedSink<A> implements KvSink<A> {

    private final KvSink<A> sink;
    private final Supplier<Optional<KvFailure>> refusal;
    private final KvStream stream;
    private volatile boolean isRefused;

    /** Cancels {@code stream} when the caller loses its authorization. */
    GuardedSink(KvSink<A> sink, Supplier<Optional<KvFailure>> refusal, KvStream stream) {
        this.sink = sink;
        this.refusal = refusal;
        this.stream = stream;
    }

    @Override
    public boolean hasRoom() {
        return !isRefused && sink.hasRoom();
    }

    @Override
    public void send(A reply) {
        if (isRefused) {
            return;
        }
        Optional<KvFailure> failure = refusal.get();
        if (failure.isEmpty()) {
            sink.send(reply);
            return;
        }
        isRefused = true;
        sink.fail(failure.get());
        stream.cancel();
    }

    @Override
    public void end() {
        if (!isRefused) {
            sink.end();
        }
    }

    @Override
    public void fail(KvFailure failure) {
        if (!isRefused) {
            sink.fail(failure);
        }
    }
}
