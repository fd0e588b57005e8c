package io.quorate.runtime.host;

import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The listeners of an engine. Thread-safe. Internal.
 *
 * @hidden
 */
public final class Listeners {

    private static final Logger LOG = LoggerFactory.getLogger(Listeners.class);

    private final List<EngineListener> all = new CopyOnWriteArrayList<>();
    private volatile UnaryOperator<EngineListener> wrapper = UnaryOperator.identity();

    /** Wraps the listeners that are added from now on, which are those of an application. */
    public void wrapLater(UnaryOperator<EngineListener> newWrapper) {
        wrapper = newWrapper;
    }

    public void add(EngineListener listener) {
        all.add(wrapper.apply(listener));
    }

    public void publish(EngineEvent event) {
        for (EngineListener listener : all) {
            try {
                listener.onEvent(event);
            } catch (Exception e) {
                LOG.error("a listener failed at {}", event, e);
            }
        }
    }
}
