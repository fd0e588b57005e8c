package io.quorate.runtime.generation;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.OperationProgress;
import io.quorate.runtime.host.ApplyLane;
import io.quorate.runtime.host.Listeners;
import io.quorate.runtime.host.ReplicaEngine;
import java.util.Optional;

/** Finds the apply lane that serves a group at present, and its engine's listeners and snapshot. */
public final class ServingLane {

    private ServingLane() {}

    /** Empty for an engine that offers no way to its apply thread. */
    public static Optional<ApplyLane> of(ConsensusEngine engine) {
        if (engine instanceof SwitchableEngine switchable && switchable.generation().isPresent()) {
            RunningGeneration running = switchable.running();
            return of(running.engine()).map(lane -> whileServing(running.machine(), lane));
        }
        return engine instanceof ApplyLane lane ? Optional.of(lane) : Optional.empty();
    }

    /** Empty for an engine that calls its listeners in its own way. */
    public static Optional<Listeners> listenersOf(ConsensusEngine engine) {
        if (engine instanceof SwitchableEngine switchable) {
            return Optional.of(switchable.listeners());
        }
        return engine instanceof ReplicaEngine<?> hosted
                ? Optional.of(hosted.listeners())
                : Optional.empty();
    }

    /**
     * Internal. Empty unless the engine is taking a snapshot, and shows its progress.
     *
     * @hidden
     */
    public static Optional<OperationProgress> snapshotOf(ConsensusEngine engine) {
        if (engine instanceof SwitchableEngine switchable && switchable.generation().isPresent()) {
            return snapshotOf(switchable.running().engine());
        }
        return engine instanceof ReplicaEngine<?> hosted
                ? hosted.snapshotProgress()
                : Optional.empty();
    }

    /** The state may pass to the next generation's lane while a task waits. */
    private static ApplyLane whileServing(GenerationMachine machine, ApplyLane lane) {
        return task ->
                lane.runIfIdle(
                        () -> {
                            if (!machine.isOver()) {
                                task.run();
                            }
                        });
    }
}
