package io.quorate.server.legacy;

import com.google.protobuf.ByteString;
import io.quorate.admin.service.OutgoingStream;
import io.quorate.admin.service.Transfers.Limit;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.generation.SwitchableEngine;
import io.quorate.server.admin.StateSender;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.ReplicatedDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers a {@link StateRequest}: with a {@link JoinPoint} and its state for a learner that has lost its data, or else
 * with the present state, for a rebuild.
 */
public final class StateRequests {

    private static final Logger LOG = LoggerFactory.getLogger(StateRequests.class);

    /** The interval of the empty replies that keep the learner from timing out while a snapshot is being written. */
    private static final long KEEPALIVE_SECONDS = 10;

    private final Limit limit = new Limit("states being sent", 1);
    private final StateSender sender;
    private final ReplicatedDatabase database;
    private final Optional<SwitchableEngine> engine;
    private final Engines engines;

    /** @param engine empty on a standalone node */
    public StateRequests(
            StateSender sender, ReplicatedDatabase database, Optional<SwitchableEngine> engine, Engines engines) {
        this.sender = sender;
        this.database = database;
        this.engine = engine;
        this.engines = engines;
    }

    public KvStream answer(StateRequest request, KvSink<StateReply> sink, Failures failures) {
        if (request.getLearner() == 0) {
            return sender.begin(limit, sink, failures, this::sendPresent);
        }
        SwitchableEngine leader =
                engine.orElseThrow(new ConsensusError.Invalid("a standalone node has no learners")::asException);
        return sender.begin(
                limit, sink, failures, stream -> sendJoinPoint(leader, NodeId.of(request.getLearner()), stream));
    }

    private void sendPresent(OutgoingStream<StateReply> stream) throws IOException {
        try (StateSnapshot state = database.state()) {
            OutputStream out = chunks(state.position(), stream);
            state.writeTo(out);
            out.flush();
        }
    }

    private void sendJoinPoint(SwitchableEngine leader, NodeId learner, OutgoingStream<StateReply> stream)
            throws IOException, InterruptedException {
        JoinPoint point = await(JoinPoint.take(leader, engines, learner).toCompletableFuture(), stream);
        long position = point.snapshot().position();
        try (InputStream state = leader.snapshots(point.generation()).open(point.snapshot())) {
            ByteString encoded = ByteString.copyFrom(point.encode().asByteBuffer());
            stream.send(StateReply.newBuilder()
                    .setPosition(position)
                    .setJoinPoint(encoded)
                    .build());
            OutputStream out = chunks(position, stream);
            state.transferTo(out);
            out.flush();
        }
        LOG.info("node {} was sent the snapshot at position {} to join again", learner, position);
    }

    private static OutputStream chunks(long position, OutgoingStream<StateReply> stream) {
        return stream.chunks(chunk ->
                StateReply.newBuilder().setPosition(position).setPiece(chunk).build());
    }

    private static JoinPoint await(CompletableFuture<JoinPoint> point, OutgoingStream<StateReply> stream)
            throws IOException, InterruptedException {
        while (true) {
            try {
                return point.get(KEEPALIVE_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                stream.send(StateReply.getDefaultInstance());
            } catch (ExecutionException e) {
                throw new CompletionException(e.getCause());
            }
        }
    }
}
