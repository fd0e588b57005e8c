package io.quorate.server.placement.moves;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Where all replicas are while a plan is made, and what each node carries as a result. */
final class Layout {

    /** A group weighs at least this, and a tenth of the average, so that empty ones spread too. */
    private static final long WEIGHT_MIN = 256 << 10;

    private static final int AVERAGE_PER_WEIGHT_MIN = 10;

    static final class Node {
        final Site site;
        final Set<Group> groups = new LinkedHashSet<>();
        long load;
        private long freeBytes;
        private long heapBytes;

        private Node(Site site) {
            this.site = site;
            this.freeBytes = site.freeBytes();
        }

        NodeId id() {
            return site.node();
        }

        boolean is(Site.State state) {
            return site.state() == state;
        }

        boolean canTake(Group group) {
            return is(Site.State.OPEN)
                    && !groups.contains(group)
                    && heapBytes + group.given.heapBytes() <= site.heapBytes()
                    && (group.beganAt(this) || group.given.bytes() <= freeBytes);
        }
    }

    static final class Group {
        final PlacedGroup given;
        final long weight;
        final List<Node> nodes = new ArrayList<>();

        private Group(PlacedGroup given, long weight) {
            this.given = given;
            this.weight = weight;
        }

        boolean beganAt(Node node) {
            return given.nodes().contains(node.id());
        }

        boolean mustLeave(Node node) {
            return node.is(Site.State.DRAINED) || (given.joining().contains(node.id()) && !node.is(Site.State.OPEN));
        }

        /** Whether it may move without need. With a node down it may not: that node's zone may be unknown. */
        boolean isMovable() {
            return !given.isFixed() && nodes.stream().noneMatch(node -> node.is(Site.State.DOWN) || mustLeave(node));
        }

        /** How many of its replicas that may stay share the zone of a node, without one that leaves. */
        int crowd(Node in, Node leaving) {
            int count = 0;
            for (Node node : nodes) {
                if (!node.equals(leaving)
                        && !mustLeave(node)
                        && node.site.zone().equals(in.site.zone())) {
                    count++;
                }
            }
            return count;
        }

        /** Positive if this move spreads it better over the zones, negative if worse. */
        int spreadGain(Node from, Node to) {
            return crowd(from, from) - crowd(to, from);
        }

        /** The number of copies that this move adds to the plan: -1, 0 or 1. */
        int cost(Node from, Node to) {
            return (beganAt(to) ? 0 : 1) - (beganAt(from) ? 0 : 1);
        }

        void add(Node node) {
            enter(node);
            node.freeBytes -= beganAt(node) ? 0 : given.bytes();
        }

        private void enter(Node node) {
            nodes.add(node);
            node.groups.add(this);
            node.load += weight;
            node.heapBytes += given.heapBytes();
        }

        /** All moves run at once, so the space of a replica that exists does not count as free. */
        void remove(Node node) {
            nodes.remove(node);
            node.groups.remove(this);
            node.load -= weight;
            node.heapBytes -= given.heapBytes();
            node.freeBytes += beganAt(node) ? 0 : given.bytes();
        }

        void move(Node from, Node to) {
            remove(from);
            add(to);
        }

        List<NodeId> ids() {
            return nodes.stream().map(Node::id).sorted().toList();
        }
    }

    /** In the order of their IDs. */
    final List<Node> nodes;

    /** The heaviest first. */
    final List<Group> groups = new ArrayList<>();

    Layout(List<Site> sites, List<PlacedGroup> placed) {
        Map<NodeId, Node> byId = new TreeMap<>();
        sites.forEach(site -> byId.put(site.node(), new Node(site)));
        long average =
                (long) placed.stream().mapToLong(PlacedGroup::bytes).average().orElse(0);
        long floor = Math.max(WEIGHT_MIN, average / AVERAGE_PER_WEIGHT_MIN);
        for (PlacedGroup given : placed) {
            Group group = new Group(given, Math.max(floor, given.bytes()));
            given.nodes().forEach(id -> group.enter(byId.computeIfAbsent(id, Layout::removedNode)));
            groups.add(group);
        }
        groups.sort(Comparator.comparingLong((Group group) -> -group.weight)
                .thenComparingInt(group -> group.given.group()));
        nodes = List.copyOf(byId.values());
    }

    private static Node removedNode(NodeId id) {
        return new Node(new Site(id, "", Site.State.DRAINED, 0, 0));
    }
}
