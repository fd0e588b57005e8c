package io.quorate.testkit.search;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the rules after each step, and gives an ID to each distinct set of {@link Facts} that they record. */
final class Rules<M, V> {

    private record Decided(long position) {}

    private record PositionOf(String command) {}

    private record LeaderOf(long epoch) {}

    /** Its value is the last position that any node had decided when the read began. */
    private record ReadBegun(long id) {}

    private final SearchedProtocol<M, V> protocol;
    private final List<Facts> facts = new ArrayList<>();
    private final Map<Facts, Integer> numbers = new HashMap<>();
    private final StateSet durable = new StateSet();

    Rules(SearchedProtocol<M, V> protocol) {
        this.protocol = protocol;
        number(Facts.NONE);
    }

    private int number(Facts some) {
        Integer known = numbers.get(some);
        if (known == null) {
            known = facts.size();
            facts.add(some);
            numbers.put(some, known);
        }
        return known;
    }

    /**
     * Checks a step of a node against the rules. Returns the ID of the {@link Facts} that the rules have recorded after
     * that step; {@code before} is the ID of those before it.
     *
     * @throws RuleBroken if the step breaks a rule
     */
    int check(NodeId node, Transition<V> transition, int before) {
        if (transition.broken != null) {
            throw new RuleBroken(transition.broken);
        }
        Integer known = transition.factsAfter.get(before);
        if (known == null) {
            known = number(checkStep(node, transition.seen, facts.get(before)));
            transition.factsAfter.put(before, known);
        }
        return known;
    }

    private Facts checkStep(NodeId node, Transition.Seen<V> seen, Facts before) {
        Facts now = before;
        if (seen.begunRead() != 0) {
            now = now.withFirst(new ReadBegun(seen.begunRead()), lastDecided(now));
        }
        for (V view : seen.views()) {
            now = protocol.check(node, view, now);
        }
        if (seen.ledEpoch() > 0) {
            now = now.with("an epoch has one leader", new LeaderOf(seen.ledEpoch()), node);
        }
        for (LiveNode.Decision decision : seen.decisions()) {
            Decided position = new Decided(decision.position());
            now = now.with("a position is decided once", position, decision.command());
            if (!decision.command().isEmpty()) {
                PositionOf command = new PositionOf(decision.command());
                now = now.with("a command is decided once", command, decision.position());
            }
        }
        for (LiveNode.Read read : seen.reads()) {
            checkRead(node, read, now);
        }
        return now;
    }

    private static void checkRead(NodeId node, LiveNode.Read read, Facts facts) {
        long floor = (long) facts.get(new ReadBegun(read.id())).orElse(0L);
        RuleBroken.unless(
                read.position() >= floor,
                "reads are fresh: node %s reads at %d, and %d was decided before",
                node,
                read.position(),
                floor);
    }

    private static long lastDecided(Facts facts) {
        long position = 0;
        while (facts.get(new Decided(position + 1)).isPresent()) {
            position++;
        }
        return position;
    }

    /**
     * Checks that no decision is lost if all nodes crash now.
     *
     * @throws RuleBroken if one would be lost
     */
    void checkDurable(List<NodeState<V>> nodes, int known) {
        Hash hash = new Hash().add(known);
        for (NodeState<V> node : nodes) {
            hash.add(node.recovered);
        }
        if (durable.add(hash)) {
            List<V> recovered = new ArrayList<>();
            nodes.forEach(node -> recovered.add(node.recoveredView));
            protocol.checkDurable(recovered, facts.get(known));
        }
    }
}
