package io.quorate.runtime.generation;

import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the events of successive engines to the listeners of one replica. */
final class EventRelay {

    private static final Logger LOG = LoggerFactory.getLogger(EventRelay.class);

    private final List<EngineListener> listeners = new CopyOnWriteArrayList<>();

    void add(EngineListener listener) {
        listeners.add(listener);
    }

    /**
     * Passes on an event of an engine. The replica starts only once, and an engine that only helps
     * other nodes is not heard.
     *
     * @param serving null while the first engine starts
     */
    void pass(EngineEvent event, Stage from, @Nullable Stage serving) {
        int ahead =
                serving == null ? 0 : from.generation().number() - serving.generation().number();
        if (ahead == 0 || (ahead > 0 && event.kind() != EngineEvent.Kind.STARTED)) {
            pass(from.counted(event));
        }
    }

    void pass(EngineEvent event) {
        for (EngineListener listener : listeners) {
            try {
                listener.onEvent(event);
            } catch (RuntimeException e) {
                LOG.error("a listener failed at {}", event, e);
            }
        }
    }
}
