package io.quorate.server.admin;

import io.quorate.api.ConsensusError;
import io.quorate.api.ConsensusException;
import io.quorate.api.NodeId;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.thread.DaemonThreads;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this node's state over a client port, for a backup or for the rebuild of a peer. Each
 * transfer has its own thread.
 */
@Singleton
public final class StateSender implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(StateSender.class);

    /** Writes all replies of one stream. */
    interface Transfer<A> {
        void sendTo(OutgoingStream<A> stream) throws IOException, InterruptedException;
    }

    /**
     * The bound on the concurrent transfers of one kind.
     *
     * @param name what these transfers are called in error messages
     */
    record Limit(String name, int max, Semaphore free) {
        Limit(String name, int max) {
            this(name, max, new Semaphore(max));
        }
    }

    private final ReplicatedDatabase database;
    private final Optional<JoinPoints> joinPoints;
    private final Limit rebuilds = new Limit("states being sent", 1);
    private final ExecutorService threads =
            Executors.newCachedThreadPool(DaemonThreads.named("state-sender"));

    StateSender(ReplicatedDatabase database, Optional<JoinPoints> joinPoints) {
        this.joinPoints = joinPoints;
        this.database = database;
    }

    /** Sends the state that another node requests. */
    public KvStream sendState(StateRequest request, KvSink<StateReply> sink, Failures failures) {
        if (request.getLearner() == 0) {
            return sendState(sink, failures);
        }
        JoinPoints points =
                joinPoints.orElseThrow(
                        new ConsensusError.Invalid("a standalone node has no learners")
                                ::asException);
        return begin(
                rebuilds,
                sink,
                failures,
                stream -> points.send(NodeId.of(request.getLearner()), stream));
    }

    /** Sends the present state to a node that is being rebuilt. */
    public KvStream sendState(KvSink<StateReply> sink, Failures failures) {
        return begin(
                rebuilds,
                sink,
                failures,
                stream -> {
                    try (StateSnapshot state = database.state()) {
                        OutputStream out =
                                stream.chunks(
                                        chunk ->
                                                StateReply.newBuilder()
                                                        .setPosition(state.position())
                                                        .setPiece(chunk)
                                                        .build());
                        state.writeTo(out);
                        out.flush();
                    }
                });
    }

    /**
     * Starts {@code transfer} on its own thread, and ends the stream of replies when it has
     * finished.
     *
     * @throws ConsensusException if {@code limit} allows no further concurrent transfer, or the
     *     node is stopping
     */
    <A> KvStream begin(Limit limit, KvSink<A> sink, Failures failures, Transfer<A> transfer) {
        if (!limit.free().tryAcquire()) {
            throw new ConsensusError.Overloaded(limit.name(), limit.max()).asException();
        }
        OutgoingStream<A> stream = new OutgoingStream<>(sink);
        try {
            threads.execute(
                    () -> {
                        Optional<Throwable> failure = run(transfer, stream);
                        limit.free().release();
                        if (!stream.isCancelled()) {
                            failure.map(failures::of).ifPresentOrElse(sink::fail, sink::end);
                        }
                    });
        } catch (RejectedExecutionException e) {
            throw new ConsensusException(new ConsensusError.Closed(), e);
        }
        return stream;
    }

    private static <A> Optional<Throwable> run(Transfer<A> transfer, OutgoingStream<A> stream) {
        try {
            transfer.sendTo(stream);
            return Optional.empty();
        } catch (IOException e) {
            LOG.warn("the state was not sent: {}", e.toString());
            return Optional.of(
                    new ConsensusError.StorageFailed("the state cannot be sent: " + e)
                            .asException());
        } catch (InterruptedException e) {
            return Optional.of(new ConsensusError.Closed().asException());
        } catch (RuntimeException | Error e) {
            return Optional.of(e);
        }
    }

    @Override
    public Phase phase() {
        return Phase.STREAMS;
    }

    /** Aborts the running transfers. */
    @Override
    public void stop() {
        threads.shutdownNow();
        DaemonThreads.awaitTermination(threads);
    }
}
