package io.quorate.cli.cluster;

import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The engine of a cluster for people, with the progress of a change. */
final class EngineText {

    private EngineText() {}

    /** The status of a node in the newest generation. */
    static StatusReply newest(Collection<StatusReply> nodes) {
        return Collections.max(nodes, Comparator.comparingInt(StatusReply::getGeneration));
    }

    /** No lines for a standalone node. */
    static List<String> lines(Collection<StatusReply> nodes) {
        StatusReply newest = newest(nodes);
        if (newest.getEngine().isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        lines.add("engine " + newest.getEngine() + ", generation " + newest.getGeneration());
        nodes.forEach(node -> progress(node, newest.getGeneration()).ifPresent(lines::add));
        configNote(nodes, newest.getEngine()).ifPresent(lines::add);
        return lines;
    }

    /** What a node still does to reach a generation; empty if it is there. */
    static Optional<String> progress(StatusReply node, int generation) {
        String activity =
                switch (node.getEngineChange()) {
                    case "asking" -> "asks the members whether they can change the engine";
                    case "sealed" ->
                            "has sealed " + node.getEngine() + ", and waits for the next engine";
                    case "fetching" -> "has missed a change of engine, and fetches the state";
                    case "completing" ->
                            "runs " + node.getEngine() + ", and takes its first snapshot";
                    default ->
                            node.getGeneration() < generation
                                    ? "still runs %s, generation %s"
                                            .formatted(node.getEngine(), node.getGeneration())
                                    : "";
                };
        return activity.isEmpty()
                ? Optional.empty()
                : Optional.of("node " + node.getNode() + " " + activity);
    }

    /** Says how to make the configs agree with the data, if they do not. */
    static Optional<String> configNote(Collection<StatusReply> nodes, String engine) {
        for (StatusReply node : nodes) {
            String name = node.getConfiguredEngine();
            if (!name.isEmpty() && !name.equals(engine)) {
                return Optional.of(
                        "the config named %s at the start: set consensus.engine = \"%s\" there"
                                .formatted(name, engine));
            }
        }
        return Optional.empty();
    }
}
