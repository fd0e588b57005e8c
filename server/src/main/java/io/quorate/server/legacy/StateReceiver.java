package io.quorate.server.legacy;

import io.quorate.api.Bytes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.BlockingSink;
import io.quorate.kv.protocol.KvConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import io.quorate.runtime.generation.JoinPoint;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Optional;

/**
 * Receives the answer to a {@link StateRequest}. Its methods throw {@link KvFailure} if the sender
 * reports an error, or sends nothing for a minute.
 */
final class StateReceiver implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final BlockingSink<StateReply> replies = new BlockingSink<>();
    private final KvConnection connection;

    /**
     * @param connection closed by {@link #close}
     * @param learner 0 for a rebuild
     */
    StateReceiver(KvConnection connection, int learner) {
        this.connection = connection;
        replies.open(
                connection, KvMethod.STATE, StateRequest.newBuilder().setLearner(learner).build());
    }

    /** What a learner gets before its state. */
    JoinPoint joinPoint() throws IOException {
        while (true) {
            StateReply reply = next().orElseThrow(StateReceiver::silence);
            if (!reply.getJoinPoint().isEmpty()) {
                return JoinPoint.decode(Bytes.wrap(reply.getJoinPoint().toByteArray()));
            }
        }
    }

    /** Writes the state, and returns its position. */
    long copyTo(OutputStream out) throws IOException {
        long position = 0;
        for (Optional<StateReply> chunk = next(); chunk.isPresent(); chunk = next()) {
            position = chunk.get().getPosition();
            chunk.get().getPiece().writeTo(out);
        }
        return position;
    }

    private Optional<StateReply> next() throws IOException {
        try {
            return replies.next(
                    TIMEOUT,
                    () -> {
                        throw silence();
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    private static KvFailure silence() {
        return KvFailure.silence(KvErrorCode.UNAVAILABLE, "it does not answer", true);
    }

    @Override
    public void close() {
        replies.close();
        connection.close();
    }
}
