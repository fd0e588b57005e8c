package io.quorate.cli.cluster;

import io.quorate.kv.health.ConfigSummary;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Describes a cluster's engine, and the progress of an engine change, as text. */
final class EngineText {

    private EngineText() {}

    /** The status of a node that has seen the most engine changes (the highest generation). */
    static StatusReply newest(Collection<StatusReply> nodes) {
        return Collections.max(nodes, Comparator.comparingInt(StatusReply::getGeneration));
    }

    /** The lines about the engine in the output of {@code status}; none for a standalone node. */
    static List<String> lines(Collection<StatusReply> nodes) {
        StatusReply newest = newest(nodes);
        if (newest.getEngine().isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("engine " + newest.getEngine() + ", generation " + newest.getGeneration());
        nodes.forEach(node -> progress(node, newest.getGeneration()).ifPresent(lines::add));
        ConfigSummary configs = new ConfigSummary(nodes);
        configs.otherEngines().forEach(other -> lines.add(other.problem()));
        lines.addAll(configs.unknownEngines());
        return lines;
    }

    /**
     * Describes a node's progress in the engine change that begins this generation; empty if the node has completed the
     * change.
     */
    static Optional<String> progress(StatusReply node, int generation) {
        String activity = switch (node.getEngineChange()) {
            case "asking" -> "asks the members whether they can change the engine";
            case "sealed" -> "has sealed " + node.getEngine() + ", and waits for the next engine";
            case "fetching" -> "has missed a change of engine, and fetches the state";
            case "completing" -> "runs " + node.getEngine() + ", and takes its first snapshot";
            default ->
                node.getGeneration() < generation
                        ? "still runs %s, generation %s".formatted(node.getEngine(), node.getGeneration())
                        : "";
        };
        return activity.isEmpty() ? Optional.empty() : Optional.of("node " + node.getNode() + " " + activity);
    }
}
