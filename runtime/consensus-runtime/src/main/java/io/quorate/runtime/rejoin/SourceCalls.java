package io.quorate.runtime.rejoin;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.runtime.generation.JoinPoint;
import io.quorate.runtime.peer.NotReceived;
import io.quorate.runtime.peer.PeerCalls;
import io.quorate.runtime.platform.Lanes;
import io.quorate.runtime.rejoin.RejoinMessages.Chunk;
import io.quorate.runtime.support.Fields;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Asks the leader for a join point and its state, or any member for a state alone. Stages fail with
 * {@link NotReceived}.
 */
record SourceCalls(NodeId peer, String history, PeerCalls calls, Lanes lanes) {

    /** The leader writes a snapshot before it answers. */
    private static final Duration SNAPSHOT_TIMEOUT = Duration.ofMinutes(10);

    private static final long PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

    /** A join point, with the size and the checksum of its state as the leader sends it. */
    record Offer(JoinPoint point, SnapshotInfo stream) {}

    /** The offer for {@code begun}, if the leader still has that, or else for a new join point. */
    CompletionStage<Offer> offer(Optional<JoinPoint> begun) {
        if (begun.isEmpty()) {
            return newOffer();
        }
        return offerOf(begun.get())
                .exceptionallyCompose(failure -> PeerCalls.errorOf(failure) instanceof ConsensusError.Timeout
                        ? notReceived(failure)
                        : newOffer());
    }

    private CompletionStage<Offer> newOffer() {
        CompletableFuture<Bytes> point =
                calls.call(peer, RejoinMessages.JOIN_POINT, Bytes.utf8(history), SNAPSHOT_TIMEOUT);
        watch(point);
        return point.thenApply(JoinPoint::decode).thenCompose(this::offerOf).exceptionallyCompose(this::notReceived);
    }

    /** The size and the checksum of a snapshot for a {@link StateCopy}. */
    CompletionStage<SnapshotInfo> stateOffer(RejoinMessages.State request) {
        CompletableFuture<Bytes> position = calls.call(peer, RejoinMessages.STATE, request.encode(), SNAPSHOT_TIMEOUT);
        watch(position);
        return position.thenCompose(answer -> streamAt(Fields.read(answer, in -> in.readLong())))
                .exceptionallyCompose(this::notReceived);
    }

    /** Fails a long call once the leader answers no short one, since it may have stopped. */
    private void watch(CompletableFuture<Bytes> call) {
        lanes.loopAfter(PAUSE_NANOS, () -> {
            if (!call.isDone()) {
                ask(RejoinMessages.STANDING, Bytes.utf8(history)).whenComplete((answer, failure) -> {
                    if (failure == null) {
                        watch(call);
                    } else {
                        call.completeExceptionally(failure);
                    }
                });
            }
        });
    }

    private CompletionStage<Offer> offerOf(JoinPoint point) {
        return streamAt(point.snapshot().position()).thenApply(stream -> new Offer(point, stream));
    }

    /** Asks again while the leader exports a checkpoint. */
    private CompletionStage<SnapshotInfo> streamAt(long position) {
        return ask(RejoinMessages.OFFER, new Chunk(position, 0).encode())
                .thenApply(answer -> Fields.read(answer, Fields::snapshot))
                .thenCompose(stream -> stream.isPresent()
                        ? CompletableFuture.completedStage(stream.get())
                        : pause().thenCompose(over -> streamAt(position)));
    }

    private CompletionStage<Void> pause() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        lanes.loopAfter(PAUSE_NANOS, () -> over.complete(null));
        return over;
    }

    private CompletionStage<Bytes> ask(String topic, Bytes request) {
        return calls.call(peer, topic, request, RejoinMessages.ANSWER_TIMEOUT);
    }

    private <T> CompletionStage<T> notReceived(Throwable failure) {
        return CompletableFuture.failedStage(NotReceived.from(peer, failure));
    }
}
