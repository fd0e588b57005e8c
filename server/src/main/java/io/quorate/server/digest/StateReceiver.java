package io.quorate.server.digest;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Receives the state of another replica, chunk by chunk. */
public final class StateReceiver implements KvSink<StateReply>, AutoCloseable {

    private static final int CHUNKS_MAX = 8;
    private static final int TIMEOUT_SECONDS = 60;

    /**
     * An event of the stream.
     *
     * @param chunk null at the end of the stream
     * @param failure null unless the stream failed
     */
    private record Arrival(@Nullable StateReply chunk, @Nullable KvFailure failure) {}

    private final LinkedBlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();

    private KvStream stream = KvStream.NOTHING;

    /**
     * Writes a state to a file.
     *
     * @return the position of the state; empty if no chunk arrived
     * @throws KvFailure if the sender reports an error, or sends nothing within the timeout
     */
    Optional<Long> receive(KvConnection connection, FileChannel out) throws IOException {
        try {
            request(connection, StateRequest.getDefaultInstance());
            return copyTo(Channels.newOutputStream(out));
        } finally {
            close();
        }
    }

    /** Opens the stream. Call it once. */
    public void request(KvConnection connection, StateRequest request) {
        stream = connection.open(KvMethod.STATE, request, CHUNKS_MAX, this);
    }

    /**
     * Writes the remaining chunks, and returns their position; empty if there was none.
     *
     * @throws KvFailure as {@link #next} does
     */
    public Optional<Long> copyTo(OutputStream out) throws IOException {
        Optional<Long> position = Optional.empty();
        for (StateReply chunk = next(); chunk != null; chunk = next()) {
            position = Optional.of(chunk.getPosition());
            chunk.getPiece().writeTo(out);
        }
        return position;
    }

    /** Cancels the stream, unless it has ended. */
    @Override
    public void close() {
        stream.cancel();
    }

    /**
     * Waits for the next reply; null at the end of the stream.
     *
     * @throws KvFailure if the sender reports an error, or sends nothing within the timeout
     */
    public @Nullable StateReply next() throws IOException {
        Arrival arrival;
        try {
            arrival = arrivals.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
        if (arrival == null) {
            throw KvFailure.silence(KvErrorCode.UNAVAILABLE, "it does not answer", true);
        }
        if (arrival.failure() != null) {
            throw arrival.failure();
        }
        stream.wake();
        return arrival.chunk();
    }

    @Override
    public boolean hasRoom() {
        return true;
    }

    @Override
    public void send(StateReply reply) {
        arrivals.add(new Arrival(reply, null));
    }

    @Override
    public void end() {
        arrivals.add(new Arrival(null, null));
    }

    @Override
    public void fail(KvFailure failure) {
        arrivals.add(new Arrival(null, failure));
    }
}
