package io.quorate.kv.health;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Formats the reasons of a {@link ClusterVerdict} for display. */
final class VerdictText {

    private final ClusterVerdict verdict;
    private final Function<Instant, String> time;

    VerdictText(ClusterVerdict verdict, Function<Instant, String> time) {
        this.verdict = verdict;
        this.time = time;
    }

    List<String> reasons() {
        List<String> reasons = new ArrayList<>();
        reasons.add(summary());
        verdict.nodes().forEach(node -> add(reasons, node));
        verdict.concerns().stream().map(Concern::problem).distinct().forEach(reasons::add);
        verdict.bearableLosses()
                .ifPresent(losses -> reasons.add(losses(losses, verdict.nodes().size())));
        reasons.removeIf(String::isEmpty);
        return reasons;
    }

    private String summary() {
        long up =
                verdict.nodes().stream().filter(node -> node.condition().isUp()).count();
        String nodes = up + " of " + verdict.nodes().size() + (verdict.nodes().size() == 1 ? " node" : " nodes");
        return switch (verdict.state()) {
            case HEALTHY, DEGRADED -> nodes;
            case READ_ONLY -> nodes + ", too many disks are full for writes";
            case WAITING -> nodes + " wait at a failed command; clients wait";
            case NO_LEADER -> nodes + " elect one; clients wait";
            // Claim only that the nodes reached from here have no quorum: the unreached nodes may
            // have one among themselves.
            case NO_QUORUM ->
                nodes
                        + (up == 0
                                ? ", too few to serve anything"
                                : up == 1
                                        ? ", and it reaches too few others to serve anything"
                                        : ", and they reach too few others to serve anything");
            case UNREACHED -> "no node answers";
        };
    }

    private void add(List<String> reasons, NodeVerdict node) {
        String name = (node.votes() ? "node " : "learner ") + node.node();
        switch (node.condition()) {
            case UP -> {}
            case UNREACHED -> reasons.add(name + " is unreachable from here, but other nodes are in contact with it");
            case STARTING -> reasons.add(name + " is starting");
            case CUT_OFF -> reasons.add(name + " has no contact with the leader");
            case STOPPED -> reasons.add(node.programProblem().isEmpty() ? name + " has stopped by itself" : "");
            case DOWN ->
                reasons.add(name
                        + " is down"
                        + node.since().map(at -> " since " + time.apply(at)).orElse(""));
        }
        if (!reasons.contains(node.programProblem())) {
            reasons.add(node.programProblem());
        }
        if (node.diskFull()) {
            reasons.add("the disk of " + name + " is full");
        }
        long ahead = node.clockAheadMillis();
        if (ahead != 0) {
            reasons.add("the clock of "
                    + name
                    + " is "
                    + Math.round(Math.abs(ahead) / 1e3)
                    + (ahead > 0 ? " s ahead" : " s behind"));
        }
    }

    /**
     * Describes how many more node failures the cluster survives. The text is empty for a one-node cluster, and for a
     * healthy cluster that survives at least one failure.
     */
    private String losses(int bearable, int nodes) {
        if (nodes == 1 || (bearable > 0 && verdict.state() == ClusterVerdict.State.HEALTHY)) {
            return "";
        }
        // The figure is that of default, and a further namespace may have stopped already.
        if (verdict.concerns().stream().anyMatch(each -> each.kind().equals("namespaces"))) {
            return bearable == 0 ? "one more loss stops the namespace default" : "";
        }
        return switch (bearable) {
            case 0 -> "one more loss stops it";
            case 1 -> "the cluster survives 1 more loss";
            default -> "the cluster survives " + bearable + " more losses";
        };
    }
}
