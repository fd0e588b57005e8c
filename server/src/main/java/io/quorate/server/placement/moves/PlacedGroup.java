package io.quorate.server.placement.moves;

import io.quorate.api.NodeId;
import java.util.List;
import java.util.Set;

/**
 * A group, and the nodes that are planned for it. A node without a {@link Site} counts as drained.
 *
 * @param heapBytes the heap that each of its replicas may take
 * @param joining those of its nodes that may not have their replica yet. They are replaced unless they are open
 * @param isFixed whether it only counts as load, and is never moved
 */
public record PlacedGroup(
        int group, long bytes, long heapBytes, List<NodeId> nodes, Set<NodeId> joining, boolean isFixed) {

    public PlacedGroup {
        nodes = nodes.stream().sorted().toList();
        joining = Set.copyOf(joining);
    }
}
