package io.quorate.server.placement.moves;

import io.quorate.api.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The replicated record of where each group should be. It only directs: a group's own log decides its members. No
 * method blocks.
 */
public interface Plan {

    /** This node's copy, which may be outdated. */
    List<Assignment> known();

    /** All nodes that may have a replica. */
    List<NodeId> nodes();

    /** Reads a group's assignment linearizably; empty if the plan has none. */
    CompletionStage<Optional<Assignment>> read(int group);

    /** Records the next phase of a group, unless its assignment is no longer the one seen. */
    CompletionStage<?> advance(Assignment seen, Assignment.Phase next);
}
