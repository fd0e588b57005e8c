package io.quorate.server.observe;

import io.quorate.kv.health.Concern;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.lifecycle.NodeService;
import io.quorate.server.status.OwnHealth;
import io.quorate.server.status.StatusAssembler;
import io.quorate.server.thread.Scheduler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each concern in this node's status when it begins, changes and ends, and keeps {@link OwnHealth} current. */
public final class ConcernLog implements NodeService {
    private static final Logger LOG = LoggerFactory.getLogger(ConcernLog.class);

    private static final long PERIOD_MILLIS = 2_000;

    /**
     * The minimum time between two warnings of one kind. Without it, a problem whose message contains changing numbers
     * would be logged at every check.
     */
    private static final long REPEAT_NANOS_MIN = TimeUnit.MINUTES.toNanos(1);

    private record Logged(List<Concern> concerns, long atNanos) {}

    private final Supplier<StatusReply> status;
    private final OwnHealth health;
    private final Scheduler scheduler;

    /** The last warnings, by kind. Only the scheduler's thread for blocking tasks uses it. */
    private final Map<String, Logged> logged = new HashMap<>();

    public ConcernLog(StatusAssembler status, OwnHealth health, Scheduler scheduler) {
        this(() -> status.get().build(), health, scheduler);
    }

    ConcernLog(Supplier<StatusReply> status, OwnHealth health, Scheduler scheduler) {
        this.health = health;
        this.status = status;
        this.scheduler = scheduler;
    }

    @Override
    public Phase phase() {
        return Phase.PAGES;
    }

    @Override
    public void start() {
        scheduler.everyBlocking(PERIOD_MILLIS, this::logChanges);
    }

    private void logChanges() {
        StatusReply now = status.get();
        health.record(now);
        Map<String, List<Concern>> present = Concern.allOf(now).stream().collect(Collectors.groupingBy(Concern::kind));
        logged.forEach((kind, last) -> {
            if (!present.containsKey(kind)) {
                last.concerns().forEach(each -> LOG.info("no longer reported: {}", each.problem()));
            }
        });
        logged.keySet().retainAll(present.keySet());
        present.forEach(this::warnIfNew);
    }

    private void warnIfNew(String kind, List<Concern> concerns) {
        long now = scheduler.nanoTime();
        Logged last = logged.get(kind);
        if (last == null || (!last.concerns().equals(concerns) && now - last.atNanos() >= REPEAT_NANOS_MIN)) {
            concerns.forEach(each -> LOG.warn("{}", each.text()));
            logged.put(kind, new Logged(concerns, now));
        }
    }
}
