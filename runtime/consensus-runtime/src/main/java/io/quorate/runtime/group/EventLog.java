package io.quorate.runtime.group;

import io.quorate.api.EngineEvent;
import io.quorate.api.EngineListener;
import io.quorate.api.NodeId;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the events of one replica: each as a line for people, and as key-value pairs for a log in JSON. */
public final class EventLog implements EngineListener {

    private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);

    /** An application may bring SLF4J 1.7, which has no key-value pairs. */
    private static final boolean HAS_PAIRS = Arrays.stream(Logger.class.getMethods())
            .anyMatch(method -> method.getName().equals("atLevel"));

    private static final String LINE = "node {} {} (group {}, term {}, position {}): {}";

    private static final String SUMMARY = "node {} had further events in {} groups: {}";

    private enum Level {
        DEBUG,
        INFO,
        ERROR
    }

    private final Predicate<EngineEvent> hasRoom;

    /** The last event, to recognize repetitions: a node that waits for peers repeats the same event. */
    private final AtomicReference<String> last = new AtomicReference<>("");

    public EventLog() {
        this(event -> true);
    }

    /** @param hasRoom decides whether a new event keeps its level, or is logged only for debugging */
    EventLog(Predicate<EngineEvent> hasRoom) {
        this.hasRoom = hasRoom;
    }

    @Override
    public void onEvent(EngineEvent event) {
        Level level = levelOf(event);
        if (level == Level.DEBUG && !LOG.isDebugEnabled()) {
            return;
        }
        Object[] values = {
            event.node(), wordOf(event.kind()), event.group(), event.epoch(), event.position(), event.detail()
        };
        if (HAS_PAIRS) {
            Pairs.logEvent(level, event, values);
        } else {
            switch (level) {
                case ERROR -> LOG.error(LINE, values);
                case INFO -> LOG.info(LINE, values);
                case DEBUG -> LOG.debug(LINE, values);
            }
        }
    }

    /** Logs how many events of each kind have had no line of their own. */
    static void logSummary(NodeId node, int groups, Map<String, Integer> counts) {
        if (HAS_PAIRS) {
            Pairs.logSummary(node, groups, counts);
        } else {
            LOG.info(SUMMARY, node, groups, counts);
        }
    }

    static String wordOf(EngineEvent.Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private Level levelOf(EngineEvent event) {
        if (event.kind() == EngineEvent.Kind.DECIDED || isRepeated(event) || !hasRoom.test(event)) {
            return Level.DEBUG;
        }
        return event.kind() == EngineEvent.Kind.FAILED ? Level.ERROR : Level.INFO;
    }

    private boolean isRepeated(EngineEvent event) {
        String key = event.node() + " " + event.kind() + " " + event.epoch() + event.detail();
        return key.equals(last.getAndSet(key));
    }

    /** All that needs SLF4J 2. */
    private static final class Pairs {
        static void logEvent(Level level, EngineEvent event, Object[] values) {
            LOG.atLevel(org.slf4j.event.Level.valueOf(level.name()))
                    .addKeyValue("event", wordOf(event.kind()))
                    .addKeyValue("node", event.node().value())
                    .addKeyValue("group", event.group())
                    .addKeyValue("term", event.epoch())
                    .addKeyValue("epoch", event.epoch())
                    .addKeyValue("position", event.position())
                    .addKeyValue("leader", event.leader().map(NodeId::value).orElse(0))
                    .log(LINE, values);
        }

        static void logSummary(NodeId node, int groups, Map<String, Integer> counts) {
            LOG.atInfo()
                    .addKeyValue("event", "summary")
                    .addKeyValue("node", node.value())
                    .addKeyValue("groups", groups)
                    .log(SUMMARY, node, groups, counts);
        }
    }
}
