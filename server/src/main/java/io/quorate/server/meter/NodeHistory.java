package io.quorate.server.meter;

import io.quorate.admin.status.RecentHistory;
import io.quorate.api.ConsensusEngine;
import io.quorate.kv.protocol.meter.Distribution;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.v1.Past;
import io.quorate.kv.v1.PastSecond;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.Generation;
import io.quorate.server.config.NodeConfig;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.EngineReport;
import io.quorate.server.status.Footprint;
import io.quorate.server.thread.Scheduler;

/** Samples this node's calls and progress each second, for its {@link RecentHistory}. */
public final class NodeHistory implements NodeService {
    private static final long PERIOD_MILLIS = 1_000;

    /** The reads and writes that have succeeded, and the number of those that have not. */
    private record Calls(Distribution writes, Distribution reads, long failures) {}

    private final EngineReport report;
    private final boolean isEnabled;
    private final Meters meters;
    private final KeyCounts keys;
    private final Footprint footprint;
    private final Scheduler scheduler;
    private final RecentHistory recent;
    private long sampledNanos;
    private Calls sampled = new Calls(Distribution.EMPTY, Distribution.EMPTY, 0);

    public NodeHistory(
            ConsensusEngine engine,
            EngineReport report,
            NodeConfig config,
            Meters meters,
            KeyCounts keys,
            Footprint footprint,
            Scheduler scheduler) {
        this.report = report;
        this.isEnabled = !config.httpAddress().isEmpty();
        this.meters = meters;
        this.keys = keys;
        this.footprint = footprint;
        this.scheduler = scheduler;
        this.recent = new RecentHistory(engine);
    }

    @Override
    public void start() {
        if (isEnabled) {
            sampledNanos = scheduler.nanoTime();
            scheduler.after(PERIOD_MILLIS, () -> scheduler.every(PERIOD_MILLIS, this::sample));
        }
    }

    private void sample() {
        long now = scheduler.nanoTime();
        StatusReply status = report.progress();
        footprint.count(status.getApplied());
        keys.refreshIfDue(status.getApplied());
        recent.sample(status, callsWithin(now - sampledNanos));
        sampledNanos = now;
    }

    private PastSecond.Builder callsWithin(long nanos) {
        Calls before = sampled;
        sampled = new Calls(
                succeeded(RequestKind.WRITE),
                succeeded(RequestKind.READ),
                meters.times((kind, outcome) ->
                                outcome.isError() && (kind == RequestKind.READ || kind == RequestKind.WRITE))
                        .count());
        Distribution writes = sampled.writes().minus(before.writes());
        Distribution reads = sampled.reads().minus(before.reads());
        return PastSecond.newBuilder()
                .setWrites(perSecond(writes.count(), nanos))
                .setReads(perSecond(reads.count(), nanos))
                .setFailures(perSecond(sampled.failures() - before.failures(), nanos))
                .setWriteP50Micros(writes.percentileNanos(50) / 1_000)
                .setWriteP99Micros(writes.percentileNanos(99) / 1_000)
                .setReadP50Micros(reads.percentileNanos(50) / 1_000)
                .setReadP99Micros(reads.percentileNanos(99) / 1_000);
    }

    private Distribution succeeded(RequestKind wanted) {
        return meters.times((kind, outcome) -> kind == wanted && outcome == RequestOutcome.OK);
    }

    private static long perSecond(long count, long nanos) {
        return Math.round(count * 1e9 / Math.max(1, nanos));
    }

    public RecentHistory recent() {
        return recent;
    }

    /** See {@link RecentHistory#after}. */
    public Past after(long millis) {
        return recent.after(millis);
    }

    /** Records that damaged files were repaired. */
    public void repaired(String what) {
        recent.repaired(what);
    }

    /** Records a change of engine. */
    public void engineChanged(Generation generation) {
        recent.engineChanged(generation);
    }
}
