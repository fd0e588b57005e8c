package io.quorate.testkit.sim;

import io.quorate.api.EngineContext;
import io.quorate.api.LogFormat;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.runtime.group.Group;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Supplies the engines of one world: {@link FixedEngine} runs one protocol throughout, and {@link ChangingEngines}
 * changes it while the group runs.
 */
interface EngineExtension {

    /** Creates the group of a process that boots, without starting it. */
    Group create(SimProcess process, EngineContext context, SimLanes lanes, SimRandom random);

    /**
     * Whether the engine is changed while the group runs. If so, the simulator does not observe the protocol cores, and
     * the {@link Oracle} learns decisions from the state machines.
     */
    boolean isChanging();

    /** Called once, when the world begins. */
    default void start() {}

    /** Called when the engine of a node no longer runs. */
    default void onStopped(NodeId node) {}

    /**
     * Called before a membership change is requested. Returns the callback that receives the new membership once the
     * change is confirmed.
     */
    default Consumer<Membership> onMembershipRequested(Group group) {
        return confirmed -> {};
    }

    /** The log format of the named engine. {@code first} is the format of the engine that the world began with. */
    default Optional<LogFormat> logFormat(String engine, LogFormat first) {
        return Optional.of(first);
    }

    /** The name of an engine that the world did not begin with. */
    default String otherEngine() {
        throw new IllegalStateException("this simulation has one engine; see Simulation.changing");
    }
}
