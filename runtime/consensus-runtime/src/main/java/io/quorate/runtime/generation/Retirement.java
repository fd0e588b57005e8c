package io.quorate.runtime.generation;

import io.quorate.api.Member;
import io.quorate.api.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Decides when a node may drop the generations before the serving one (step 7 of GENERATIONS.md). Used on the loop
 * lane.
 *
 * <p>The serving engine must have a snapshot. After that, no crash can roll the state back into an earlier generation,
 * and nodes that missed the change can join with the snapshot.
 */
final class Retirement {

    private static final long SNAPSHOT_RETRY_NANOS = 500_000_000L;

    /** The further pause after a failed snapshot, which the engine retries by itself too. */
    private static final long FAILED_RETRY_NANOS = 30_000_000_000L;

    /** How long the old engine keeps serving members that have not started the new generation. */
    private static final long GRACE_NANOS = 1_000_000_000L;

    private final GenerationFactory factory;
    private final Executor loop;

    /** The newest generation that each peer has reported. */
    private final Map<NodeId, Integer> peerGenerations = new HashMap<>();

    private boolean isSnapshotting;
    private long startedNanos;
    private long snapshotNanos;

    Retirement(GenerationFactory factory, Executor loop) {
        this.factory = factory;
        this.loop = loop;
    }

    void onEngineStarted(long nowNanos) {
        isSnapshotting = false;
        startedNanos = nowNanos;
        snapshotNanos = nowNanos - SNAPSHOT_RETRY_NANOS;
    }

    void onPeerStarted(NodeId peer, int generation) {
        peerGenerations.merge(peer, generation, Math::max);
    }

    /**
     * Requests a snapshot of the serving generation if it has none, and returns whether the earlier generations may be
     * dropped.
     */
    boolean poll(RunningGeneration active, SealProposer seals, long nowNanos) {
        if (factory.stores().snapshotOf(active.generation()).isEmpty()) {
            requestSnapshot(active, seals, nowNanos);
            return false;
        }
        return haveAllStarted(active.generation()) || nowNanos - startedNanos > GRACE_NANOS;
    }

    private boolean haveAllStarted(Generation generation) {
        return generation.members().members().stream()
                .map(Member::id)
                .filter(node -> !node.equals(factory.context().self()))
                .allMatch(node -> peerGenerations.getOrDefault(node, 0) >= generation.number());
    }

    private void onSnapshotEnded(long askedNanos, boolean hasFailed) {
        isSnapshotting = false;
        if (hasFailed && askedNanos == snapshotNanos) {
            snapshotNanos += FAILED_RETRY_NANOS;
        }
    }

    private void requestSnapshot(RunningGeneration active, SealProposer seals, long nowNanos) {
        if (isSnapshotting || nowNanos - snapshotNanos < SNAPSHOT_RETRY_NANOS) {
            return;
        }
        if (active.engine().status().applied() > active.generation().start()) {
            isSnapshotting = true;
            snapshotNanos = nowNanos;
            active.engine()
                    .snapshot()
                    .whenComplete(
                            (position, failure) -> loop.execute(() -> onSnapshotEnded(nowNanos, failure != null)));
        } else {
            // No snapshot can be taken until a position of this generation is applied, so propose a
            // no-op.
            seals.proposeBlankIfIdle();
        }
    }
}
