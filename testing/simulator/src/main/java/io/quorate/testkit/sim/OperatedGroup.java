package io.quorate.testkit.sim;

import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A group that a {@link SimServer} runs beside the simulator's own, with an operation on it; see
 * {@link Simulation#operating(OperatedGroup, LastingCondition)}.
 */
public interface OperatedGroup {

    /** The running node that leads the newest epoch, if any does. */
    Optional<NodeId> leader();

    /** At least three. */
    List<NodeId> voters();

    /** Writes about this many bytes. It is called in the process of the leader. */
    CompletionStage<?> write(NodeId leader, int bytes);

    /**
     * Begins the operation. It has ended once the server has no {@linkplain SimServer#pendingGoal pending goal}.
     *
     * @param afflicted the voter that has the condition
     */
    void begin(NodeId afflicted);
}
