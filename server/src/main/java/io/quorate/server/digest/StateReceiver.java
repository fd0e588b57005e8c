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
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Receives the state of another replica, chunk by chunk. */
final class StateReceiver implements KvSink<StateReply> {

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

    /**
     * Writes a state to a file.
     *
     * @return the position of the state; empty if no chunk arrived
     * @throws KvFailure if the sender reports an error, or sends nothing within the timeout
     */
    Optional<Long> receive(KvConnection connection, FileChannel out) throws IOException {
        KvStream stream =
                connection.open(
                        KvMethod.STATE, StateRequest.getDefaultInstance(), CHUNKS_MAX, this);
        try {
            Optional<Long> position = Optional.empty();
            for (StateReply chunk = next(); chunk != null; chunk = next()) {
                position = Optional.of(chunk.getPosition());
                ByteBuffer bytes = chunk.getPiece().asReadOnlyByteBuffer();
                while (bytes.hasRemaining()) {
                    out.write(bytes);
                }
                stream.wake();
            }
            return position;
        } finally {
            stream.cancel();
        }
    }

    private @Nullable StateReply next() throws IOException {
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
