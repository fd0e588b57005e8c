package io.quorate.server.placement.moves;

import io.quorate.server.placement.moves.Layout.Group;
import io.quorate.server.placement.moves.Layout.Node;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evens out the loads of nodes, one best step at a time. Each step lowers the sum of the squared loads, so it ends. It
 * begins at a larger difference than it ends at, so that sizes that change a little cause no further moves.
 */
final class Balancing {

    /** The differences between two nodes that count, as shares of the larger load. */
    private static final double BEGIN_TOLERANCE = 0.15;

    private static final double END_TOLERANCE = 0.05;

    /**
     * Moves a replica to a node with less load.
     *
     * @param back a lighter group whose replica goes the other way
     */
    private record Step(Node from, Node to, Group group, Optional<Group> back) {

        /** Steps that only change the plan's own moves come first, since they copy nothing more. */
        static final Comparator<Step> BEST_FIRST =
                Comparator.comparingInt(Step::cost).thenComparingDouble(step -> -step.gain());

        int cost() {
            return group.cost(from, to)
                    + back.map(other -> other.cost(to, from)).orElse(0);
        }

        double gain() {
            double shifted = group.weight - back.map(other -> other.weight).orElse(0L);
            return shifted * (from.load - to.load - shifted);
        }

        void take() {
            group.move(from, to);
            back.ifPresent(other -> other.move(to, from));
        }
    }

    private interface StepFinder {
        Stream<Step> between(Node from, Node to, double tolerance);
    }

    private final List<Node> nodes;
    private final Set<Group> movable;

    Balancing(Layout layout) {
        this.nodes = layout.nodes;
        this.movable = layout.groups.stream().filter(Group::isMovable).collect(Collectors.toSet());
    }

    /** Returns whether it has moved anything. */
    boolean run() {
        if (best(BEGIN_TOLERANCE).isEmpty()) {
            return false;
        }
        for (Optional<Step> step = best(END_TOLERANCE); step.isPresent(); step = best(END_TOLERANCE)) {
            step.get().take();
        }
        return true;
    }

    private Optional<Step> best(double tolerance) {
        return best(this::moves, tolerance).or(() -> best(this::swaps, tolerance));
    }

    private Optional<Step> best(StepFinder steps, double tolerance) {
        return nodes.stream()
                .flatMap(from -> nodes.stream()
                        .filter(to -> to.is(Site.State.OPEN) && from.load - to.load > tolerance * from.load)
                        .flatMap(to -> steps.between(from, to, tolerance)))
                .min(Step.BEST_FIRST);
    }

    private Stream<Step> moves(Node from, Node to, double tolerance) {
        return allowed(from, to)
                .filter(group -> from.load - to.load > (1 + tolerance) * group.weight)
                .map(group -> new Step(from, to, group, Optional.empty()));
    }

    /** A swap costs two copies, so it must lower the larger load markedly. */
    private Stream<Step> swaps(Node from, Node to, double tolerance) {
        double least = tolerance * from.load / 2;
        double most = from.load - to.load - least;
        return allowed(from, to)
                .filter(group -> group.weight > least)
                .flatMap(group -> allowed(to, from)
                        .filter(back -> group.weight - back.weight > least && group.weight - back.weight < most)
                        .map(back -> new Step(from, to, group, Optional.of(back))));
    }

    private Stream<Group> allowed(Node from, Node to) {
        return from.groups.stream()
                .filter(group -> movable.contains(group) && to.canTake(group) && group.spreadGain(from, to) >= 0);
    }
}
