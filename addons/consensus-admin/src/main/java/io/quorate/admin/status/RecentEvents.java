package io.quorate.admin.status;

import com.google.common.collect.EvictingQueue;
import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.PastEvent;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.function.Predicate;

/**
 * The most recent events of an engine and of the links to other nodes. {@code DECIDED} events are left out, because
 * they are too frequent. Thread-safe.
 */
final class RecentEvents implements EngineListener {

    private final Queue<PastEvent> events = EvictingQueue.create(RecentHistory.EVENTS_MAX);
    private long last;

    @Override
    public void onEvent(EngineEvent event) {
        if (event.kind() != EngineEvent.Kind.DECIDED) {
            add(PastEvent.newBuilder()
                    .setKind(event.kind().name().toLowerCase(Locale.ROOT))
                    .setEpoch(event.epoch())
                    .setPosition(event.position())
                    .setLeader(event.leader().map(NodeId::value).orElse(0))
                    .setDetail(event.detail()));
        }
    }

    /** Adds an event that happens now. */
    synchronized void add(PastEvent.Builder event) {
        events.add(
                event.setNumber(++last).setAtMillis(System.currentTimeMillis()).build());
    }

    /** The events that match, oldest first. */
    synchronized List<PastEvent> all(Predicate<PastEvent> which) {
        return events.stream().filter(which).toList();
    }
}
