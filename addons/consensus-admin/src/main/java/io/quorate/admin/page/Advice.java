package io.quorate.admin.page;

import io.quorate.admin.json.Json;
import io.quorate.kv.health.ClusterVerdict;
import io.quorate.kv.health.ClusterVerdict.State;
import io.quorate.kv.health.Concern;
import io.quorate.kv.health.ConfigSummary;
import io.quorate.kv.health.NodeVerdict;
import io.quorate.kv.health.NodeVerdict.Condition;
import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The advice for a cluster with problems: a sentence, and a command if there is one. */
final class Advice {

    private final ClusterVerdict verdict;
    private final List<StatusReply> replies;
    private final Map<Integer, String> problems;
    private final OperatorCommands commands;

    /** For each sentence of advice, its command; an empty string if it has none. */
    private final Map<String, String> advice = new LinkedHashMap<>();

    /** @param problems why nodes did not answer, by node ID */
    Advice(
            ClusterVerdict verdict,
            List<StatusReply> replies,
            Map<Integer, String> problems,
            OperatorCommands commands) {
        this.problems = problems;
        this.verdict = verdict;
        this.replies = replies;
        this.commands = commands;
    }

    List<Json> all() {
        List<Integer> lost = verdict.nodes().stream()
                .filter(node -> node.condition() == Condition.DOWN)
                .map(NodeVerdict::node)
                .toList();
        List<Json> all = new ArrayList<>();
        if (verdict.state() == State.NO_QUORUM && !lost.isEmpty()) {
            String text = "First check whether node "
                    + lost.get(0)
                    + " is up: then only the network between the nodes is down, and the"
                    + " others may serve clients.";
            all.add(OperatorCommands.line(text, commands.of("quorate status")).put("pageOf", lost.get(0)));
        }
        addStarts(lost);
        verdict.nodes().forEach(this::add);
        verdict.concerns().forEach(this::add);
        new ConfigSummary(replies).otherEngines().forEach(this::add);
        if (verdict.state() == State.NO_QUORUM && verdict.nodes().size() > 1) {
            advice.put(
                    "If the others are lost for good, go on with what is left. Writes may be lost:",
                    commands.afterLostQuorum());
        } else if (verdict.state().serves() && !lost.isEmpty()) {
            addReplacement(lost.get(0));
        }
        advice.forEach((text, command) -> all.add(OperatorCommands.line(text, command)));
        return all;
    }

    private void addReplacement(int node) {
        String lost = "If node " + node + " has lost its data for good, ";
        // Only the application has the state machines of a node with many groups.
        if (replies.stream().anyMatch(StatusReply::hasGroup)) {
            advice.put(lost + "call ReplicaNode.replace on a node with a new ID.", "");
        } else {
            advice.put(lost + "replace it:", commands.of("quorate cluster replace " + node));
        }
    }

    /** Adds the advice to start the lost nodes, grouped by command: one command may start several. */
    private void addStarts(List<Integer> lost) {
        Map<Optional<String>, List<Integer>> byCommand =
                lost.stream().collect(Collectors.groupingBy(commands::start, LinkedHashMap::new, Collectors.toList()));
        byCommand.forEach((command, nodes) -> advice.put(startsOf(nodes, command.isPresent()), command.orElse("")));
    }

    private static String startsOf(List<Integer> nodes, boolean hasCommand) {
        boolean isOne = nodes.size() == 1;
        String start = isOne ? "Start node " + nodes.get(0) + " again" : "Start the nodes that are down";
        if (!hasCommand) {
            return start + ", in the same way as before.";
        }
        return start + (isOne ? ", on its machine:" : ":");
    }

    private void add(NodeVerdict node) {
        String name = "node " + node.node();
        switch (node.condition()) {
            case UP, STARTING, DOWN -> {}
            case STOPPED -> advice.put(sentence(name, explanation(node.node())), "");
            case CUT_OFF -> advice.put(sentence(name, problems(node.node())), "");
            case UNREACHED ->
                advice.put(
                        "Other nodes reach "
                                + name
                                + ", and this one does not: "
                                + problems.getOrDefault(node.node(), "see its client_address."),
                        "");
        }
        if (node.diskFull()) {
            advice.put("Free space on the disk of " + name + "; writes resume automatically.", "");
        }
        if (node.clockAheadMillis() != 0) {
            advice.put("Set the clock of " + name + " right.", "");
        }
    }

    private void add(Concern concern) {
        String text = capitalized(concern.problem()) + ". " + capitalized(concern.remedy());
        advice.put(text + (concern.command().isEmpty() ? "." : ":"), commands.of(concern.command()));
    }

    private static String capitalized(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    private static String sentence(String name, String what) {
        return capitalized(name) + ": " + what;
    }

    private String explanation(int node) {
        return replies.stream()
                .filter(reply -> reply.getNode() == node)
                .map(StatusReply::getExplanation)
                .findFirst()
                .orElse("");
    }

    private String problems(int node) {
        String problems = replies.stream()
                .flatMap(reply -> reply.getLinksList().stream())
                .filter(link -> link.getNode() == node && !link.getConnected())
                .map(LinkStatus::getProblem)
                .filter(problem -> !problem.isEmpty())
                .distinct()
                .collect(Collectors.joining("; "));
        return problems.isEmpty() ? "the others have no connection to it yet." : problems;
    }
}
