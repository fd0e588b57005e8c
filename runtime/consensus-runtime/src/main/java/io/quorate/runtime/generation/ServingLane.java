package io.quorate.runtime.generation;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.OperationProgress;
import io.quorate.runtime.host.ApplyLane;
import io.quorate.runtime.host.HostedEngine;
import io.quorate.runtime.host.Listeners;
import java.util.Optional;

/** Finds the apply lane that serves a group at present, and its engine's listeners and snapshot. */
public final class ServingLane {

    private ServingLane() {}

    /** Empty for an engine that offers no way to its apply thread. */
    public static Optional<ApplyLane> of(ConsensusEngine engine) {
        return engine instanceof ApplyLane lane
                ? Optional.of(lane)
                : hosted(engine).flatMap(HostedEngine::applyLane);
    }

    /** Empty for an engine that calls its listeners in its own way. */
    public static Optional<Listeners> listenersOf(ConsensusEngine engine) {
        return hosted(engine).map(HostedEngine::listeners);
    }

    /**
     * Internal. Empty unless the engine is taking a snapshot, and shows its progress.
     *
     * @hidden
     */
    public static Optional<OperationProgress> snapshotOf(ConsensusEngine engine) {
        return hosted(engine).flatMap(HostedEngine::snapshotProgress);
    }

    private static Optional<HostedEngine> hosted(ConsensusEngine engine) {
        return engine instanceof HostedEngine hosted ? Optional.of(hosted) : Optional.empty();
    }
}
