package io.quorate.cli.backup;

import com.google.common.base.Joiner;
import io.quorate.admin.json.Json;
import io.quorate.admin.v1.Namespace;
import io.quorate.backup.restore.Reach;
import java.util.List;
import java.util.Locale;

/** How far each namespace of a restore reaches, and where it goes. */
public record RestoreReport(RestorePlan plan) {

    /** A line for each further namespace that comes back. */
    public List<String> lines() {
        return plan.catalog().getNamespacesList().stream()
                .flatMap(entry -> plan.stateOf(entry).map(state -> line(entry, state)).stream())
                .toList();
    }

    private static String line(Namespace entry, NamespaceState state) {
        return "namespace %s %s (position %s; %s on %s %s)"
                .formatted(
                        entry.getName(),
                        text(state.reach()),
                        state.position(),
                        entry.getEngine(),
                        entry.getNodesCount() == 1 ? "node" : "nodes",
                        Joiner.on(", ").join(entry.getNodesList()));
    }

    /** A phrase that follows a namespace's name. */
    public static String text(Reach reach) {
        return "reaches " + reach.until() + (reach.verdict() == Reach.Verdict.LOST ? ", and LACKS later writes" : "");
    }

    public List<Json> json() {
        return plan.catalog().getNamespacesList().stream().map(this::json).toList();
    }

    private Json json(Namespace entry) {
        Json json = new Json()
                .put("name", entry.getName())
                .put("restored", plan.stateOf(entry).isPresent());
        plan.stateOf(entry)
                .ifPresent(state -> add(state.reach(), json)
                        .put("position", state.position())
                        .put("engine", entry.getEngine())
                        .put("nodes", entry.getNodesList()));
        return json;
    }

    public static Json add(Reach reach, Json json) {
        return json.put("reach", reach.verdict().name().toLowerCase(Locale.ROOT))
                .put("reachMillis", reach.until().toEpochMilli());
    }
}
