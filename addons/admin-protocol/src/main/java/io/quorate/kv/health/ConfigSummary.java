package io.quorate.kv.health;

import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** What the nodes of a cluster were started with, in words: their transports, and the engines in their configs. */
public final class ConfigSummary {

    private final List<StatusReply> nodes;

    /** @param replies of the nodes that have answered; those without an engine are standalone, and left out */
    public ConfigSummary(Collection<StatusReply> replies) {
        this.nodes = replies.stream()
                .filter(reply -> !reply.getEngine().isEmpty())
                .sorted(Comparator.comparingInt(StatusReply::getNode))
                .toList();
    }

    /** A line for each transport. It names its nodes, unless it holds for every member. */
    public List<String> transports() {
        int members =
                nodes.stream().mapToInt(StatusReply::getMembersCount).max().orElse(0);
        List<String> lines = new ArrayList<>();
        by(ConfigSummary::transportOf)
                .forEach((transport, ids) -> lines.add("transport " + transport
                        + (ids.size() == nodes.size() && ids.size() >= members ? "" : " at " + names(ids))));
        return lines;
    }

    private static String transportOf(StatusReply node) {
        if (!node.hasTransportTls()) {
            return node.getTransport() + ", TLS unknown";
        }
        return node.getTransport() + (node.getTransportTls() ? " with TLS" : " without TLS");
    }

    /**
     * The configs that name another engine than the one that runs. That is normal after a change of engine, so these
     * are not among the concerns of a {@link ClusterVerdict}.
     */
    public List<Concern> otherEngines() {
        return nodes.stream()
                .max(Comparator.comparingInt(StatusReply::getGeneration))
                .map(newest -> enginesOtherThan(newest.getEngine()))
                .orElse(List.of());
    }

    /** As {@link #otherEngines}, if the caller knows better which engine runs. */
    public List<Concern> enginesOtherThan(String running) {
        List<Concern> found = new ArrayList<>();
        by(StatusReply::getConfiguredEngine).forEach((named, ids) -> {
            if (!named.isEmpty() && !named.equals(running)) {
                found.add(new Concern(
                        "configured-engine",
                        "%s started with the engine %s in the config, but %s runs"
                                .formatted(names(ids), named, running),
                        howToName(running) + ", or change the engine",
                        "quorate cluster switch-engine " + named));
            }
        });
        return found;
    }

    /** How to put an engine into the config. An application may have it in a file, a property or its code. */
    public String howToName(String engine) {
        return nodes.stream().anyMatch(node -> node.getMode().equals("application"))
                ? "name " + engine + " in the config"
                : "set consensus.engine = \"" + engine + "\" in the config";
    }

    /** A line for the nodes that do not tell which engine their configs name, if there are any. */
    public List<String> unknownEngines() {
        List<Integer> silent = by(StatusReply::getConfiguredEngine).get("");
        return silent == null ? List.of() : List.of("the engine in the config is unknown at " + names(silent));
    }

    private Map<String, List<Integer>> by(Function<StatusReply, String> value) {
        Map<String, List<Integer>> ids = new LinkedHashMap<>();
        for (StatusReply node : nodes) {
            ids.computeIfAbsent(value.apply(node), any -> new ArrayList<>()).add(node.getNode());
        }
        return ids;
    }

    private static String names(List<Integer> ids) {
        List<String> all = ids.stream().map(String::valueOf).toList();
        return all.size() == 1
                ? "node " + all.getFirst()
                : "nodes " + String.join(", ", all.subList(0, all.size() - 1)) + " and " + all.getLast();
    }
}
