package io.quorate.runtime.session;

import io.quorate.api.DurableStateMachine;
import io.quorate.api.StateMachine;
import io.quorate.runtime.session.TimerTable.Timer;
import java.time.Instant;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A state machine with sessions, time, timers and versions, which belongs to no replica, such as the reference of a
 * test. One thread uses it. Internal.
 *
 * @hidden
 */
public final class StandaloneState {

    private final ReplicatedContext context;
    private final StateMachine withSessions;

    public StandaloneState(StateMachine state) {
        SessionRows rows = new SessionRows(state instanceof DurableStateMachine);
        Deduplicator deduplicator =
                new Deduplicator(state, rows, (session, sequence, outcome, at) -> {}, position -> {});
        deduplicator.keys().heap().detach();
        this.context = deduplicator.context();
        this.withSessions = ReplicaSessions.wrap(state, rows, deduplicator, position -> {}, DatabaseOwner.NONE);
    }

    /** Applies the entries of a group's log, and writes and loads the snapshots of its replicas. */
    public StateMachine withSessions() {
        return withSessions;
    }

    /** As {@link io.quorate.api.GroupContext#now}. */
    public Instant now() {
        return context.now();
    }

    /** As {@link io.quorate.api.GroupContext#versionInUse}. */
    public int versionInUse() {
        return context.versionInUse();
    }

    /** When each timer is due, by its name. */
    public SortedMap<String, Instant> timers() {
        SortedMap<String, Instant> timers = new TreeMap<>();
        for (Timer timer : context.timers()) {
            timers.put(timer.name().toUtf8(), Instant.ofEpochMilli(timer.dueMillis()));
        }
        return timers;
    }
}
