package io.quorate.runtime.generation;

import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import io.quorate.api.EngineStatus;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Forwards the events of successive engines to the listeners of one replica. */
final class EventRelay {

    private static final Logger LOG = LoggerFactory.getLogger(EventRelay.class);

    private final List<EngineListener> listeners = new CopyOnWriteArrayList<>();

    void add(EngineListener listener) {
        listeners.add(listener);
    }

    /**
     * Forwards an engine's event. Drops the start events of later engines, because the replica
     * starts only once, and all events of an old engine that only serves lagging peers.
     *
     * @param serving the generation that serves requests; null while the first engine starts
     */
    void publish(EngineEvent event, RunningGeneration from, @Nullable RunningGeneration serving) {
        int ahead =
                serving == null ? 0 : from.generation().number() - serving.generation().number();
        if (ahead == 0 || (ahead > 0 && event.kind() != EngineEvent.Kind.STARTED)) {
            publish(from.translate(event));
        }
    }

    /** Publishes an event that no engine has emitted, such as a step of an engine change. */
    void publish(EngineEvent.Kind kind, String detail, int group, EngineStatus status) {
        publish(
                new EngineEvent(
                        kind,
                        status.node(),
                        group,
                        status.epoch(),
                        status.decided(),
                        status.leader(),
                        detail));
    }

    private void publish(EngineEvent event) {
        for (EngineListener listener : listeners) {
            try {
                listener.onEvent(event);
            } catch (RuntimeException e) {
                LOG.error("a listener failed at {}", event, e);
            }
        }
    }
}
