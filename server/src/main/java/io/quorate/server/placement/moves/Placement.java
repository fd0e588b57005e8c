package io.quorate.server.placement.moves;

import io.quorate.api.NodeId;
import io.quorate.server.placement.moves.Layout.Group;
import io.quorate.server.placement.moves.Layout.Node;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Chooses the nodes of groups: spread over zones first, and then by size. Its functions are pure. */
public final class Placement {

    private Placement() {}

    /**
     * The nodes for one of the groups, if it is to have this many replicas. They are fewer if too few have room.
     *
     * @param number the group; a new one has no nodes yet
     */
    public static List<NodeId> resize(List<Site> sites, List<PlacedGroup> groups, int number, int replicas) {
        Layout layout = new Layout(sites, groups);
        Group group = layout.groups.stream()
                .filter(each -> each.given.group() == number)
                .findFirst()
                .orElseThrow();
        while (group.nodes.size() > replicas) {
            group.remove(Collections.max(group.nodes, expendability(group)));
        }
        for (int missing = replicas - group.nodes.size(); missing > 0; missing--) {
            bestNode(layout, group).ifPresent(group::add);
        }
        return group.ids();
    }

    private static Comparator<Node> expendability(Group group) {
        return Comparator.comparing((Node node) -> node.is(Site.State.DOWN))
                .thenComparing(group::mustLeave)
                .thenComparingInt(node -> group.crowd(node, node))
                .thenComparing(node -> group.given.joining().contains(node.id()))
                .thenComparingLong(node -> node.load);
    }

    private static Optional<Node> bestNode(Layout layout, Group group) {
        return layout.nodes.stream()
                .filter(node -> node.canTake(group))
                .min(Comparator.comparingInt((Node node) -> group.crowd(node, node))
                        .thenComparingLong(node -> node.load));
    }

    /**
     * The new nodes of the groups that should move, by group. Replicas leave the nodes that must lose them, as far as
     * others have room. Only such a move can lessen a group's spread over zones. With the same sites, a second plan is
     * empty.
     */
    public static SortedMap<Integer, List<NodeId>> rebalance(List<Site> sites, List<PlacedGroup> groups) {
        Layout layout = new Layout(sites, groups);
        boolean hasMoved = true;
        while (hasMoved) {
            hasMoved = evacuate(layout) || spread(layout) || new Balancing(layout).run();
        }
        SortedMap<Integer, List<NodeId>> moved = new TreeMap<>();
        for (Group group : layout.groups) {
            if (!group.ids().equals(group.given.nodes())) {
                moved.put(group.given.group(), group.ids());
            }
        }
        return moved;
    }

    private static boolean evacuate(Layout layout) {
        boolean hasMoved = false;
        for (Group group : layout.groups) {
            for (Node from : List.copyOf(group.nodes)) {
                if (!group.given.isFixed() && group.mustLeave(from)) {
                    Optional<Node> to = bestNode(layout, group);
                    to.ifPresent(node -> group.move(from, node));
                    hasMoved |= to.isPresent();
                }
            }
        }
        return hasMoved;
    }

    private static boolean spread(Layout layout) {
        boolean hasMoved = false;
        for (Group group : layout.groups) {
            if (group.isMovable()) {
                Node from = Collections.max(group.nodes, expendability(group));
                Optional<Node> to = bestNode(layout, group).filter(node -> group.spreadGain(from, node) > 0);
                to.ifPresent(node -> group.move(from, node));
                hasMoved |= to.isPresent();
            }
        }
        return hasMoved;
    }
}
