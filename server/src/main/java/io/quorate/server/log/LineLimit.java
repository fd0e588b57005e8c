package io.quorate.server.log;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Limits the log lines of each kind in a time window, and counts the dropped ones. Lines are of one kind if they have
 * the same level, format string and event kind. At most {@value #KINDS_MAX} kinds are tracked per logger. All its other
 * lines count as one kind, so that a logger that concatenates values into its messages is limited too. Not thread-safe.
 */
final class LineLimit {

    static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final int KINDS_MAX = 32;
    private static final String OTHERS = "(lines of many kinds)";

    /**
     * The dropped lines of one kind.
     *
     * @param logger the logger that they came from
     * @param level their level
     * @param text the text that they share
     * @param count their number
     */
    record LeftOut(String logger, String level, String text, long count) {}

    /** Identifies the lines of one logger that count against the same limit. */
    private record Kind(String level, String text, String event) {}

    private static final class Window {
        private final long startNanos;
        private int written;
        private long leftOut;

        Window(long startNanos) {
            this.startNanos = startNanos;
        }

        boolean isOver(long now) {
            return now - startNanos >= WINDOW_NANOS;
        }
    }

    private final int linesMax;
    private final Map<String, Map<Kind, Window>> windows = new HashMap<>();

    /**
     * Creates a limit.
     *
     * @param linesMax the most lines of one kind in ten seconds
     */
    LineLimit(int linesMax) {
        this.linesMax = linesMax;
    }

    /**
     * Whether to write a line.
     *
     * @param text the format string
     * @param event the kind of the event that it is about; empty if there is none
     * @param now the monotonic time, in nanoseconds
     */
    boolean admits(String logger, String level, String text, String event, long now) {
        Map<Kind, Window> kinds = windows.computeIfAbsent(logger, name -> new HashMap<>());
        Kind kind = new Kind(level, text, event);
        if (!kinds.containsKey(kind) && kinds.size() >= KINDS_MAX) {
            kinds.values().removeIf(window -> window.isOver(now) && window.leftOut == 0);
            if (kinds.size() >= KINDS_MAX) {
                kind = new Kind(level, OTHERS, "");
            }
        }
        Window window = kinds.get(kind);
        // A window with dropped lines is kept until they are reported.
        if (window == null || (window.isOver(now) && window.leftOut == 0)) {
            window = new Window(now);
            kinds.put(kind, window);
        }
        if (window.written < linesMax) {
            window.written++;
            return true;
        }
        window.leftOut++;
        return false;
    }

    /** Whether lines were left out that were not reported yet. */
    boolean hasLeftOut() {
        return windows.values().stream()
                .flatMap(kinds -> kinds.values().stream())
                .anyMatch(window -> window.leftOut > 0);
    }

    /** Returns and resets the counts of dropped lines for the time windows that have ended. */
    List<LeftOut> leftOut(long now) {
        return drain(window -> window.isOver(now));
    }

    /** Returns and resets the counts of dropped lines for all time windows, ended or not. */
    List<LeftOut> allLeftOut() {
        return drain(window -> true);
    }

    private List<LeftOut> drain(Predicate<Window> isDue) {
        List<LeftOut> drained = new ArrayList<>();
        for (Map.Entry<String, Map<Kind, Window>> logger : windows.entrySet()) {
            logger.getValue().forEach((kind, window) -> {
                if (isDue.test(window) && window.leftOut > 0) {
                    drained.add(new LeftOut(logger.getKey(), kind.level(), kind.text(), window.leftOut));
                }
            });
            logger.getValue().values().removeIf(isDue);
        }
        return drained;
    }
}
