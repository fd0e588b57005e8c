package io.quorate.simulation;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.quorate.testkit.search.SearchBounds;
import io.quorate.testkit.search.SearchReport;
import io.quorate.testkit.sim.Metric;
import io.quorate.testkit.sim.SimStats;
import java.math.BigDecimal;
import java.math.RoundingMode;
import org.jspecify.annotations.Nullable;

/** The output of {@code quorate sim --json}: one object for a simulation or a search. */
final class SimJson {

    private SimJson() {}

    static JsonObject of(String engine, SimStats stats, long seed, @Nullable String failure, String replay) {
        JsonObject json = new JsonObject();
        json.addProperty("engine", engine);
        json.addProperty("seeds", stats.seeds());
        json.addProperty("virtual_hours", rounded(stats.virtualNanos() / 3.6e12));
        json.addProperty("real_seconds", rounded(stats.realNanos() / 1e9));
        json.addProperty("cpu_seconds", rounded(stats.cpuNanos() / 1e9));
        json.addProperty("virtual_hours_per_minute", rounded(stats.virtualHoursPerMinute()));
        json.addProperty("events_per_second", rounded(stats.eventsPerSecond()));
        for (Metric metric : Metric.values()) {
            json.addProperty(metric.label().replace(' ', '_'), stats.get(metric));
        }
        if (failure != null) {
            json.addProperty("failed_seed", seed);
            json.addProperty("failure", failure);
            json.addProperty("replay", replay);
        }
        return json;
    }

    static JsonObject of(String engine, SearchReport report) {
        SearchBounds bounds = report.bounds();
        JsonObject json = new JsonObject();
        json.addProperty("engine", engine);
        json.addProperty("nodes", bounds.nodes());
        json.addProperty("steps_max", bounds.steps());
        json.addProperty("elections_max", bounds.elections());
        json.addProperty("pulses_max", bounds.pulses());
        json.addProperty("proposals_max", bounds.proposals());
        json.addProperty("crashes_max", bounds.crashes());
        json.addProperty("repeats_max", bounds.repeats());
        json.addProperty("slow_syncs_max", bounds.slowSyncs());
        json.addProperty("states", report.states());
        json.addProperty("transitions", report.transitions());
        json.addProperty("node_states", report.nodeStates());
        json.addProperty("core_runs", report.coreSteps());
        json.addProperty("depth", report.depth());
        json.addProperty("exhausted", report.exhausted());
        json.addProperty("endless", report.endless());
        json.addProperty("real_seconds", rounded(report.nanos() / 1e9));
        json.addProperty("states_per_second", rounded(report.statesPerSecond()));
        report.broken().ifPresent(rule -> json.addProperty("failure", rule));
        JsonArray schedule = new JsonArray();
        report.schedule().forEach(schedule::add);
        json.add("schedule", schedule);
        return json;
    }

    private static BigDecimal rounded(double value) {
        return BigDecimal.valueOf(value).setScale(3, RoundingMode.HALF_UP);
    }
}
