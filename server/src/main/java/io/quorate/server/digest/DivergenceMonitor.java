package io.quorate.server.digest;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.ConsensusError;
import io.quorate.api.NodeId;
import io.quorate.kv.health.NodeHealth;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.kv.ReplicatedDatabase;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.peer.PeerDirectory;
import io.quorate.server.status.ConcernKind;
import io.quorate.server.status.StatusPart;
import io.quorate.server.thread.Scheduler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Runs the {@link DivergenceCheck} once a second. Once this replica has diverged, its database refuses every request.
 */
public final class DivergenceMonitor implements NodeService, StatusPart {
    private static final long PERIOD_MILLIS = 1_000;

    private final DivergenceCheck check;
    private final ReplicatedDatabase database;
    private final Scheduler scheduler;
    private final CompletableFuture<ConsensusError.Diverged> found = new CompletableFuture<>();

    public DivergenceMonitor(
            NodeId self,
            ConsensusEngine engine,
            LatestDigests own,
            PeerDirectory peers,
            ReplicatedDatabase database,
            Scheduler scheduler) {
        this.check = new DivergenceCheck(self, () -> engine.status().membership(), own::kept, peers::digest);
        this.database = database;
        this.scheduler = scheduler;
    }

    @Override
    public void start() {
        scheduler.every(PERIOD_MILLIS, this::compare);
    }

    private void compare() {
        if (!found.isDone()) {
            check.run().ifPresent(divergence -> {
                database.refuse(divergence);
                found.complete(divergence);
            });
        }
    }

    /** Adds a callback for when this replica is found to have diverged. It may block. */
    public void onDivergence(Consumer<ConsensusError.Diverged> callback) {
        found.thenAccept(divergence -> scheduler.blocking(() -> callback.accept(divergence)));
    }

    /** How this replica differs from the majority; empty unless it is known to. */
    public Optional<ConsensusError.Diverged> divergence() {
        return found.isDone() ? Optional.of(found.join()) : Optional.empty();
    }

    @Override
    public void addTo(StatusReply.Builder status) {
        check.splitSince()
                .ifPresent(position -> StatusPart.concern(
                        status,
                        ConcernKind.STATES_DIFFER,
                        "the states of the replicas differ since position " + position + ", and no majority agrees",
                        "compare them, and rebuild the wrong ones",
                        "quorate cluster digest"));
        divergence()
                .ifPresent(error -> status.setHealth(NodeHealth.DIVERGED.word()).setExplanation(error.message()));
    }
}
