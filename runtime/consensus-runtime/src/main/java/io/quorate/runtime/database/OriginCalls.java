package io.quorate.runtime.database;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.support.Fields;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

/** Asks replicas of a state on disk which data they begin with. Thread-safe. */
record OriginCalls(PeerCalls calls) {

    private static final String TOPIC = "origin";

    /**
     * What a replica says.
     *
     * @param origin empty if it has no canonical form, or is no founder
     * @param hasBegun whether it has applied positions to that data, or is free to
     * @param isInMemory whether it does not know the question, since it has no database
     */
    record Answer(Optional<Origin> origin, boolean hasBegun, boolean isInMemory) {

        private static final Answer IN_MEMORY = new Answer(Optional.empty(), false, true);

        private Bytes encode() {
            return Fields.write(out -> {
                Origin.write(out, origin);
                out.writeBoolean(hasBegun);
            });
        }

        private static Answer decode(Bytes bytes) {
            return Fields.read(bytes, in -> new Answer(Origin.read(in), in.readBoolean(), false));
        }
    }

    void serve(Supplier<Answer> own) {
        calls.serve(
                TOPIC,
                (from, request) -> CompletableFuture.completedStage(own.get().encode()));
    }

    /** Completes with the answers of the peers that have given one in time. */
    CompletionStage<Map<NodeId, Answer>> ask(Collection<NodeId> peers, Duration timeout) {
        Map<NodeId, Answer> answers = new ConcurrentSkipListMap<>();
        return CompletableFuture.allOf(
                        peers.stream().map(peer -> ask(peer, timeout, answers)).toArray(CompletableFuture<?>[]::new))
                .handle((done, failure) -> answers);
    }

    private CompletableFuture<Bytes> ask(NodeId peer, Duration timeout, Map<NodeId, Answer> answers) {
        return calls.call(peer, TOPIC, Bytes.EMPTY, timeout).whenComplete((bytes, failure) -> {
            if (failure == null) {
                answers.put(peer, Answer.decode(bytes));
            } else if (PeerCalls.errorOf(failure) instanceof ConsensusError.Invalid) {
                answers.put(peer, Answer.IN_MEMORY);
            }
        });
    }
}
