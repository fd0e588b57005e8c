package io.quorate.kv.protocol;

import com.google.protobuf.Message;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Passes the replies of one stream from the network thread to a thread that waits for them. */
public final class BlockingSink<A extends Message> implements KvSink<A>, AutoCloseable {

    /** The number of replies that may be in flight or queued. */
    private static final int REPLIES_MAX = 8;

    /** A reply, a failure, or the end of the stream if both are null. */
    private record Event<A>(@Nullable A reply, @Nullable KvFailure failure) {}

    private final BlockingQueue<Event<A>> events = new LinkedBlockingQueue<>();

    private KvStream stream = KvStream.NOTHING;

    /** Creates a sink whose stream is not open yet. */
    public BlockingSink() {}

    /** Opens the stream. Call it once. */
    public <Q extends Message> void open(KvConnection connection, KvMethod<Q, A> method, Q request) {
        stream = connection.open(method, request, REPLIES_MAX, this);
    }

    /**
     * Waits for the next reply; returns empty at the end of the stream.
     *
     * @param onTimeout runs each time that nothing has arrived within the timeout; it may throw to stop the wait
     * @throws KvFailure if the stream has failed
     */
    public Optional<A> next(Duration timeout, Runnable onTimeout) throws InterruptedException {
        Event<A> event = events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        while (event == null) {
            onTimeout.run();
            event = events.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        }
        if (event.failure() != null) {
            throw event.failure();
        }
        stream.wake();
        return Optional.ofNullable(event.reply());
    }

    /** Cancels the stream, unless it has ended. */
    @Override
    public void close() {
        stream.cancel();
    }

    @Override
    public boolean hasRoom() {
        return true;
    }

    @Override
    public void send(A reply) {
        events.add(new Event<>(reply, null));
    }

    @Override
    public void end() {
        events.add(new Event<>(null, null));
    }

    @Override
    public void fail(KvFailure failure) {
        events.add(new Event<>(null, failure));
    }
}
