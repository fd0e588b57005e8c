package io.quorate.server.admin;

import io.quorate.admin.service.OutgoingStream;
import io.quorate.admin.service.ReplySink;
import io.quorate.admin.service.Transfers;
import io.quorate.admin.service.Transfers.Limit;
import io.quorate.admin.service.Transfers.Transfer;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.StateSnapshot;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.kv.v1.StateReply;
import io.quorate.kv.v1.StateRequest;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import java.io.OutputStream;
import java.util.Optional;

/** Sends this node's state over a client port, for a backup or for the rebuild of a peer. */
public final class StateSender implements NodeService {

    private final ReplicatedDatabase database;
    private final Optional<JoinPoints> joinPoints;
    private final Limit rebuilds = new Limit("states being sent", 1);
    private final Transfers transfers = new Transfers();

    public StateSender(ReplicatedDatabase database, Optional<JoinPoints> joinPoints) {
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

    /** As {@link Transfers#begin}, for the sink of a client protocol. */
    <A> KvStream begin(Limit limit, KvSink<A> sink, Failures failures, Transfer<A> transfer) {
        return streamOf(transfers.begin(limit, new ClientSink<>(sink, failures), transfer));
    }

    private static KvStream streamOf(OutgoingStream<?> stream) {
        return new KvStream() {
            @Override
            public void wake() {
                stream.wake();
            }

            @Override
            public void cancel() {
                stream.cancel();
            }
        };
    }

    private record ClientSink<A>(KvSink<A> sink, Failures failures) implements ReplySink<A> {
        @Override
        public boolean hasRoom() {
            return sink.hasRoom();
        }

        @Override
        public void send(A reply) {
            sink.send(reply);
        }

        @Override
        public void end() {
            sink.end();
        }

        @Override
        public void fail(Throwable failure) {
            sink.fail(failures.of(failure));
        }
    }

    @Override
    public Phase phase() {
        return Phase.STREAMS;
    }

    /** Aborts the running transfers. */
    @Override
    public void stop() {
        transfers.close();
    }
}
