package io.quorate.cli.demo;

import io.quorate.admin.json.Json;
import io.quorate.cli.command.Amount;
import io.quorate.cli.command.Table;
import io.quorate.kv.v1.StatusReply;
import java.io.PrintWriter;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of a demo.
 *
 * @param replicas the final status of each replica, with the digest of its state
 * @param promise the property that a successful run has shown
 * @param tally the outcomes of the operations
 * @param findings the result of the workload's check
 * @param leaderChanges how many epochs with a leader were seen after the first
 */
record DemoReport(List<StatusReply> replicas, String promise, Tally tally, Findings findings, long leaderChanges) {
    private static final String UNKNOWN_TOOK_EFFECT = "unknownTookEffect";

    /** Whether the check found no violation, and all replicas have the same state. */
    boolean isGood() {
        return findings.violations().isEmpty() && digestsEqual();
    }

    private boolean digestsEqual() {
        return replicas.stream().map(StatusReply::getDigest).distinct().count() == 1;
    }

    void print(PrintWriter out, String workload) {
        Table table = new Table("replica", "role", "epoch", "decided", "applied", "digest");
        for (StatusReply replica : replicas) {
            String digest = HexFormat.of().formatHex(replica.getDigest().toByteArray(), 0, 8);
            table.row(
                    replica.getNode(),
                    replica.getRole(),
                    replica.getEpoch(),
                    replica.getDecided(),
                    replica.getApplied(),
                    digest);
        }
        table.print(out);
        out.println();
        totals(workload).print(out);
        if (!isGood() && !tally.lastFailure().isEmpty()) {
            out.println("last failure: " + tally.lastFailure());
        }
        findings.violations().forEach(violation -> out.println("broken: " + violation));
        if (!digestsEqual()) {
            out.println("broken: the states of the replicas differ");
        }
        out.println(isGood() ? "good: " + promise + ", and all replicas agree" : "BAD: see above");
    }

    private Table totals(String workload) {
        Table totals = new Table(workload, "");
        totals.row("acknowledged", tally.ackedCount());
        Map<String, Long> figures = new LinkedHashMap<>(findings.figures());
        Long tookEffect = figures.remove(UNKNOWN_TOOK_EFFECT);
        figures.forEach((name, value) -> totals.row(splitCamelCase(name), value));
        int unknown = tally.unknownCount();
        totals.row(
                "unknown",
                unknown == 0 || tookEffect == null ? unknown : unknown + " (" + tookEffect + " took effect)");
        totals.row("refused", tally.refusedCount());
        totals.row("leader changes", leaderChanges);
        totals.row("throughput", Math.round(tally.opsPerSecond()) + " ops/s");
        totals.row("p50", Amount.ofMicros(tally.percentileMicros(50)));
        totals.row("p99", Amount.ofMicros(tally.percentileMicros(99)));
        return totals;
    }

    private static String splitCamelCase(String name) {
        return name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
    }

    Json toJson(DemoOptions options) {
        Json object = new Json()
                .put("engine", options.engine)
                .put("transport", options.transport)
                .put("storage", options.storage)
                .put("store", options.store)
                .put("protocol", options.protocol)
                .put("workload", options.workload)
                .put("tls", options.tls)
                .put("nodes", options.nodes)
                .put("ops", options.ops)
                .put("acked", tally.ackedCount())
                .put("unknown", tally.unknownCount())
                .put("refused", tally.refusedCount());
        findings.figures().forEach(object::put);
        return object.put("violations", findings.violations())
                .put("digestsEqual", digestsEqual())
                .put("leaderChanges", leaderChanges)
                .put("opsPerSecond", Math.round(tally.opsPerSecond()))
                .put("p50Micros", tally.percentileMicros(50))
                .put("p99Micros", tally.percentileMicros(99));
    }
}
