package io.quorate.server.log;

import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Logs the events of an engine: each as a line for people, and as key-value pairs for a log in
 * JSON.
 */
public final class EventLog implements EngineListener {

    private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);

    /**
     * The last event, to recognize repetitions: a node that waits for peers repeats the same event.
     */
    private final AtomicReference<String> last = new AtomicReference<>("");

    @Override
    public void onEvent(EngineEvent event) {
        String kind = event.kind().name().toLowerCase(Locale.ROOT);
        LOG.atLevel(isRepeated(event) ? Level.DEBUG : level(event.kind()))
                .addKeyValue("event", kind)
                .addKeyValue("node", event.node().value())
                .addKeyValue("group", event.group())
                .addKeyValue("epoch", event.epoch())
                .addKeyValue("position", event.position())
                .addKeyValue("leader", event.leader().map(node -> node.value()).orElse(0))
                .log(
                        "node {} {} (epoch {}, position {}): {}",
                        event.node(),
                        kind,
                        event.epoch(),
                        event.position(),
                        event.detail());
    }

    private boolean isRepeated(EngineEvent event) {
        if (event.kind() == EngineEvent.Kind.DECIDED) {
            return false;
        }
        String key = event.node() + " " + event.kind() + " " + event.epoch() + event.detail();
        return key.equals(last.getAndSet(key));
    }

    private static Level level(EngineEvent.Kind kind) {
        return switch (kind) {
            case FAILED -> Level.ERROR;

            case DECIDED -> Level.DEBUG;
            default -> Level.INFO;
        };
    }
}
