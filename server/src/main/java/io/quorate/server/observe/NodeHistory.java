package io.quorate.server.observe;

import io.quorate.api.ConsensusEngine;
import io.quorate.kv.v1.Past;
import io.quorate.kv.v1.PastEvent;
import io.quorate.kv.v1.StatusReply;
import io.quorate.runtime.generation.Generation;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.EngineReport;
import io.quorate.server.status.Footprint;
import io.quorate.server.thread.Scheduler;
import jakarta.inject.Singleton;

/** Records the last minutes of this node for the pages: its events, and a sample of each second. */
@Singleton
public final class NodeHistory implements NodeService {
    private static final long PERIOD_MILLIS = 1_000;

    private final EngineReport report;
    private final CallMeters calls;
    private final Footprint footprint;
    private final Scheduler scheduler;
    private final RecentEvents events = new RecentEvents();
    private final RecentSeconds seconds = new RecentSeconds();
    private final LinkLog links = new LinkLog(events::add);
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
        engine.addListener(events);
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
        links.compare(status);
        seconds.add(
                RecentSeconds.second(
                        now - sampledNanos,
                        calls.writes().interval(),
                        calls.reads().interval(),
                        status));
        sampledNanos = now;
    }

    RecentSeconds seconds() {
        return seconds;
    }

    RecentEvents events() {
        return events;
    }

    /**
     * The events and samples after a time, in milliseconds since 1970. The current millisecond is
     * left for the next request, since more entries may arrive in it.
     */
    public Past after(long millis) {
        long until = System.currentTimeMillis() - 1;
        return Past.newBuilder()
                .setNowMillis(until)
                .addAllSeconds(
                        seconds.after(millis).stream()
                                .filter(second -> second.getAtMillis() <= until)
                                .toList())
                .addAllEvents(
                        events.all(
                                event ->
                                        event.getAtMillis() > millis
                                                && event.getAtMillis() <= until))
                .build();
    }

    /** Records that damaged files were repaired. */
    public void repaired(String what) {
        events.add(PastEvent.newBuilder().setKind("repaired").setDetail(what));
    }

    /** Records a change of engine. */
    public void engineChanged(Generation generation) {
        events.add(
                PastEvent.newBuilder()
                        .setKind("engine_changed")
                        .setEpoch(generation.epochs())
                        .setPosition(generation.start())
                        .setDetail(
                                "engine "
                                        + generation.engine()
                                        + " serves, generation "
                                        + generation.number()));
    }
}
