package io.quorate.server.observe;

import io.quorate.admin.status.RecentHistory;
import io.quorate.api.ConsensusEngine;
import io.quorate.kv.v1.Past;
import io.quorate.kv.v1.PastSecond;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.Generation;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.EngineReport;
import io.quorate.server.status.Footprint;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;

/** Samples this node's calls and progress each second, for its {@link RecentHistory}. */
@Singleton
public final class NodeHistory implements NodeService {
    private static final long PERIOD_MILLIS = 1_000;

    private final EngineReport report;
    private final CallMeters calls;
    private final Footprint footprint;
    private final Scheduler scheduler;
    private final RecentHistory recent;
    private long sampledNanos;

    NodeHistory(
            ConsensusEngine engine,
            EngineReport report,
            CallMeters calls,
            Footprint footprint,
            Scheduler scheduler) {
        this.report = report;
        this.calls = calls;
        this.footprint = footprint;
        this.scheduler = scheduler;
        this.recent = new RecentHistory(engine);
    }

    @Override
    public void start() {
        if (calls.isEnabled()) {
            sampledNanos = scheduler.nanoTime();
            scheduler.after(PERIOD_MILLIS, () -> scheduler.every(PERIOD_MILLIS, this::sample));
        }
    }

    private void sample() {
        long now = scheduler.nanoTime();
        StatusReply status = report.progress();
        footprint.count(status.getApplied());
        recent.sample(status, callsWithin(now - sampledNanos));
        sampledNanos = now;
    }

    private PastSecond.Builder callsWithin(long nanos) {
        CallMeter.Interval writes = calls.writes().interval();
        CallMeter.Interval reads = calls.reads().interval();
        return PastSecond.newBuilder()
                .setWrites(perSecond(writes.done(), nanos))
                .setReads(perSecond(reads.done(), nanos))
                .setFailures(perSecond(writes.failed() + reads.failed(), nanos))
                .setWriteP50Micros(writes.p50Micros())
                .setWriteP99Micros(writes.p99Micros())
                .setReadP50Micros(reads.p50Micros())
                .setReadP99Micros(reads.p99Micros());
    }

    private static long perSecond(long count, long nanos) {
        return Math.round(count * 1e9 / Math.max(1, nanos));
    }

    RecentHistory recent() {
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
