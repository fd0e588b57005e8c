package io.quorate.server.digest;

import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.BlockingSink;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Receives the state of another replica, chunk by chunk. */
public final class StateReceiver implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final BlockingSink<StateReply> chunks = new BlockingSink<>();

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
        chunks.open(connection, KvMethod.STATE, request);
    }

    /**
     * Writes the remaining chunks to {@code out}. Returns the log position of the state that they
     * belong to; empty if no chunk remained.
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
        chunks.close();
    }

    /**
     * Waits for the next reply; null at the end of the stream.
     *
     * @throws KvFailure if the sender reports an error, or sends nothing within the timeout
     */
    public @Nullable StateReply next() throws IOException {
        try {
            return chunks.next(TIMEOUT, StateReceiver::failAfterTimeout).orElse(null);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static void failAfterTimeout() {
        throw KvFailure.silence(KvErrorCode.UNAVAILABLE, "it does not answer", true);
    }
}
