package io.quorate.testkit.sim;

import io.quorate.api.ConsensusEngine;
import io.quorate.api.EngineContext;
import io.quorate.api.LogFormat;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Supplies the engines of one world: {@link FixedEngine} runs one protocol throughout, and {@link
 * ChangingEngines} changes it while the group runs.
 */
interface EngineExtension {

    /** Creates the engine of a process that boots. */
    ConsensusEngine create(
            SimProcess process, EngineContext context, SimLanes lanes, SimRandom random);

    /**
     * Whether engines change. Cores are then not observed, and the oracle learns decisions from the
     * state machines.
     */
    boolean isChanging();

    /** Called once, when the world begins. */
    default void start() {}

    /** Called when the engine of a node no longer runs. */
    default void onStopped(NodeId node) {}

    /**
     * Called before a membership change is requested; the result receives the confirmed members.
     */
    default Consumer<Membership> onMembershipRequested(ConsensusEngine engine) {
        return confirmed -> {};
    }

    /** The log format of the engine with this name, given that of the world's first engine. */
    default Optional<LogFormat> logFormat(String engine, LogFormat first) {
        return Optional.of(first);
    }
}
