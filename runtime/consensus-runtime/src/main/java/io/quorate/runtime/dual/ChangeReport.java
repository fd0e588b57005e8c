package io.quorate.runtime.dual;

import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.TransportChangeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Judges what a node knows of a change at one moment.
 *
 * <p>Invariant: a step is safe only if the step of every node is known, all that have a change have the same, none is
 * more than one step below it, and each reaches all its peers at the port that the step leaves as it is.
 */
final class ChangeReport {

    private static final int BEFORE = 0;
    private static final int AFTER = 3;

    private final NodeId self;
    private final ChangeNote own;
    private final SortedMap<NodeId, ChangeNote> notes;
    private final SortedMap<NodeId, OptionalInt> steps = new TreeMap<>();

    /** The lowest step that is known. */
    private final int lowest;

    /** This node's links at the port that the step after the lowest relies on. */
    private final Map<NodeId, PeerLink> links;

    private final TransportChangeStatus status;

    /**
     * @param notes the present notes of this node and its peers
     * @param withOnePort the peers that answer at their main port, and have no change
     */
    ChangeReport(
            NodeId self,
            List<NodeId> peers,
            Map<NodeId, ChangeNote> notes,
            Set<NodeId> withOnePort,
            Map<NodeId, PeerLink> atMain,
            Map<NodeId, PeerLink> atSecond) {
        this.self = self;
        this.own = Objects.requireNonNull(notes.get(self));
        this.notes = new TreeMap<>(notes);
        peers.forEach(peer -> steps.put(peer, OptionalInt.empty()));
        notes.forEach((node, note) -> steps.put(node, OptionalInt.of(note.step())));
        // Such a peer has the transport that this node has at its main port.
        withOnePort.forEach(peer -> steps.put(peer, OptionalInt.of(own.step() == 1 ? BEFORE : AFTER)));
        this.lowest =
                steps.values().stream().flatMapToInt(OptionalInt::stream).min().orElseThrow();
        this.links = lowest == 1 ? atSecond : atMain;
        this.status = judge();
    }

    ChangeNote own() {
        return own;
    }

    TransportChangeStatus status() {
        return status;
    }

    private TransportChangeStatus judge() {
        Optional<String> obstacle = otherChange()
                .or(this::skippedStep)
                .or(this::silence)
                .or(this::notBegun)
                .or(this::missedLink);
        int next = lowest + 1;
        String remedy =
                obstacle.orElse("step %d is safe: restart %s with it, one at a time".formatted(next, name(at(lowest))));
        String problem =
                "the change of the transport to %s is not complete: %s".formatted(own.target(), describeSteps());
        return new TransportChangeStatus(
                own.target(),
                steps,
                obstacle.isEmpty() ? OptionalInt.of(next) : OptionalInt.empty(),
                new Concern("transport-change", problem, remedy + undoWarning(), ""));
    }

    private Optional<String> otherChange() {
        return notes.entrySet().stream()
                .filter(other -> !other.getValue().isOfSameChange(own))
                .findFirst()
                .map(other -> "give all nodes the same change: %s, but %s"
                        .formatted(describe(self, own), describe(other.getKey(), other.getValue())));
    }

    private static String describe(NodeId node, ChangeNote note) {
        return "node %s changes to %s with the port offset %d".formatted(node, note.target(), note.portOffset());
    }

    private Optional<String> skippedStep() {
        List<NodeId> ahead = at(lowest + 2);
        return ahead.isEmpty()
                ? Optional.empty()
                : Optional.of("restart %s with step %d, since nodes that are two steps apart cannot talk"
                        .formatted(name(ahead), lowest + 1));
    }

    /** A node that reaches none of several peers is more likely to be wrong than all of them. */
    private Optional<String> silence() {
        List<NodeId> silent = with(OptionalInt.empty());
        if (silent.isEmpty()) {
            return Optional.empty();
        }
        boolean isAlone = silent.size() > 1 && silent.size() == steps.size() - 1;
        return Optional.of(
                "wait for %s to answer; if all nodes run, then %s may have wrong settings, or be two steps from the others: correct the settings there, or restart with a step that is at most one away from the others"
                        .formatted(name(silent), name(isAlone ? List.of(self) : silent)));
    }

    private Optional<String> notBegun() {
        return lowest == BEFORE
                ? Optional.of("restart %s with step 1, one at a time".formatted(name(at(BEFORE))))
                : Optional.empty();
    }

    /** Prefers a link of this node, whose problem it knows. */
    private Optional<String> missedLink() {
        return Stream.concat(Stream.of(self), notes.keySet().stream())
                .flatMap(from -> missedBy(from, lowest + 1).stream().map(to -> describeLink(from, to)))
                .findFirst();
    }

    /** Undoing a step relies on the same port as taking it. A node that is down is left out. */
    private String undoWarning() {
        int highest =
                steps.values().stream().flatMapToInt(OptionalInt::stream).max().orElseThrow();
        List<NodeId> silent = with(OptionalInt.empty());
        for (NodeId from : notes.keySet()) {
            for (NodeId to : missedBy(from, highest)) {
                if (highest - lowest <= 1 && steps.containsKey(to) && !silent.contains(to)) {
                    return "; undoing step %d is not safe: node %s misses node %s at its %s port"
                            .formatted(highest, from, to, portOf(highest));
                }
            }
        }
        return "";
    }

    /** The peers that a node does not reach at the port which a step leaves as it is. */
    private List<NodeId> missedBy(NodeId node, int step) {
        ChangeNote note = Objects.requireNonNull(notes.get(node));
        return step == 2 ? note.missedAtSecond() : note.missedAtMain();
    }

    private static String portOf(int step) {
        return step == 2 ? "second" : "main";
    }

    private String describeLink(NodeId from, NodeId to) {
        Optional<String> problem = Optional.ofNullable(links.get(to))
                .filter(any -> from.equals(self))
                .flatMap(PeerLink::problem);
        return "wait until node %s reaches node %s at its %s port; if that lasts, check the firewall, and the new transport's settings at both%s"
                .formatted(
                        from,
                        to,
                        portOf(lowest + 1),
                        problem.map(text -> ": " + text).orElse(""));
    }

    private String describeSteps() {
        List<String> clauses = new ArrayList<>();
        IntStream.rangeClosed(BEFORE, AFTER)
                .filter(step -> !at(step).isEmpty())
                .forEach(step -> clauses.add(name(at(step)) + " at step " + step));
        List<NodeId> silent = with(OptionalInt.empty());
        if (!silent.isEmpty()) {
            clauses.add(name(silent) + " unknown");
        }
        return String.join(", ", clauses);
    }

    private List<NodeId> at(int step) {
        return with(OptionalInt.of(step));
    }

    private List<NodeId> with(OptionalInt step) {
        return steps.keySet().stream()
                .filter(node -> step.equals(steps.get(node)))
                .toList();
    }

    private static String name(List<NodeId> nodes) {
        NodeId last = nodes.get(nodes.size() - 1);
        return nodes.size() == 1
                ? "node " + last
                : nodes.stream()
                        .limit(nodes.size() - 1L)
                        .map(NodeId::toString)
                        .collect(Collectors.joining(", ", "nodes ", " and " + last));
    }
}
