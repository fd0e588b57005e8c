package io.quorate.runtime.generation;

import io.quorate.api.EngineEvent;
import io.quorate.api.EngineStatus;
import io.quorate.runtime.host.Listeners;
import org.jspecify.annotations.Nullable;

/** Forwards the events of successive engines to the listeners of one replica. */
final class EventRelay {

    private final Listeners listeners = new Listeners();

    Listeners listeners() {
        return listeners;
    }

    /**
     * Forwards an engine's event. Drops the start events of later engines, because the replica starts only once, and
     * all events of an old engine that only serves lagging peers.
     *
     * @param serving the generation that serves requests; null while the first engine starts
     */
    void publish(EngineEvent event, RunningGeneration from, @Nullable RunningGeneration serving) {
        int ahead = serving == null
                ? 0
                : from.generation().number() - serving.generation().number();
        if (ahead == 0 || (ahead > 0 && event.kind() != EngineEvent.Kind.STARTED)) {
            listeners.publish(from.translate(event));
        }
    }

    /** Publishes an event that no engine has emitted, such as a step of an engine change. */
    void publish(EngineEvent.Kind kind, String detail, int group, EngineStatus status) {
        listeners.publish(
                new EngineEvent(kind, status.node(), group, status.epoch(), status.decided(), status.leader(), detail));
    }
}
