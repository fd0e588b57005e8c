package io.quorate.api;

import io.quorate.api.internal.FutureFailure;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Transfers leadership away from a replica that is about to be closed. */
final class TransferBeforeClose {

    /** A peer that has been silent for longer than this may be down, and is not chosen as successor. */
    private static final long SILENT_MILLIS_MAX = 1_000;

    private TransferBeforeClose() {}

    static CompletionStage<Boolean> of(ConsensusEngine engine, List<PeerLink> links) {
        EngineStatus status = engine.status();
        boolean can = engine.capabilities().contains(Capability.LEADERSHIP_TRANSFER);
        return can && status.leading()
                ? toFirst(connected(successors(status), links), engine::transferLeadership)
                : CompletableFuture.completedStage(false);
    }

    /**
     * Transfers leadership to the first successor. Tries the next successor only if the engine refuses the target as
     * invalid, as it does for a node that must never lead.
     */
    static CompletionStage<Boolean> toFirst(List<NodeId> successors, Function<NodeId, CompletionStage<Void>> transfer) {
        if (successors.isEmpty()) {
            return CompletableFuture.completedStage(false);
        }
        return transfer.apply(successors.get(0))
                .handle((done, failure) -> failure != null && isInvalid(failure)
                        ? toFirst(successors.subList(1, successors.size()), transfer)
                        : CompletableFuture.completedStage(failure == null))
                .thenCompose(Function.identity());
    }

    /**
     * Filters out the peers whose link is disconnected. A peer that has just shut down still looks reachable, because
     * its last message is recent, but its connection is already gone.
     */
    private static List<NodeId> connected(List<NodeId> peers, List<PeerLink> links) {
        return peers.stream()
                .filter(peer -> links.stream().noneMatch(link -> link.peer().equals(peer) && !link.connected()))
                .toList();
    }

    private static boolean isInvalid(Throwable failure) {
        Throwable cause = FutureFailure.of(failure);
        return cause instanceof ConsensusException known && known.error() instanceof ConsensusError.Invalid;
    }

    /** The other reachable voters, the one with the longest log first. */
    static List<NodeId> successors(EngineStatus status) {
        return status.peers().stream()
                .filter(peer -> isVoter(status, peer.id()))
                .filter(peer -> peer.sinceContactMillis() >= 0)
                .filter(peer -> peer.sinceContactMillis() <= SILENT_MILLIS_MAX)
                .sorted(Comparator.comparingLong(EngineStatus.Peer::matched).reversed())
                .map(EngineStatus.Peer::id)
                .toList();
    }

    private static boolean isVoter(EngineStatus status, NodeId node) {
        return status.membership().member(node).map(Member::isVoter).orElse(false);
    }
}
