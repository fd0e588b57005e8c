package io.quorate.server.admin;

import com.google.protobuf.ByteString;
import io.quorate.admin.service.OutgoingStream;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StateReply;
import io.quorate.runtime.generation.Engines;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.generation.SwitchableEngine;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends a {@link JoinPoint} and its state from the leader to a learner that has lost its data. */
public final class JoinPoints {

    private static final Logger LOG = LoggerFactory.getLogger(JoinPoints.class);

    /**
     * The interval of the empty replies that keep the learner from timing out while a snapshot is
     * being written.
     */
    private static final long KEEPALIVE_SECONDS = 10;

    private final SwitchableEngine engine;
    private final Engines engines;

    public JoinPoints(SwitchableEngine engine, Engines engines) {
        this.engine = engine;
        this.engines = engines;
    }

    void send(NodeId learner, OutgoingStream<StateReply> stream)
            throws IOException, InterruptedException {
        JoinPoint point =
                await(JoinPoint.take(engine, engines, learner).toCompletableFuture(), stream);
        long position = point.snapshot().position();
        StateReply reply = StateReply.newBuilder().setPosition(position).build();
        try (InputStream state = engine.snapshots(point.generation()).open(point.snapshot())) {
            ByteString encoded = ByteString.copyFrom(point.encode().asByteBuffer());
            stream.send(reply.toBuilder().setJoinPoint(encoded).build());
            OutputStream out = stream.chunks(chunk -> reply.toBuilder().setPiece(chunk).build());
            state.transferTo(out);
            out.flush();
        }
        LOG.info("node {} was sent the snapshot at position {} to join again", learner, position);
    }

    private static JoinPoint await(
            CompletableFuture<JoinPoint> point, OutgoingStream<StateReply> stream)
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
