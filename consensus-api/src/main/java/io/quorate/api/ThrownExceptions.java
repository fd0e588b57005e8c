package io.quorate.api;

import java.lang.System.Logger.Level;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs the exceptions of a {@link TypedStateMachine}, and keeps the latest for the callers at this
 * replica. A stack trace differs between JVMs, so it cannot be a part of the replicated result.
 * Thread-safe.
 */
final class ThrownExceptions {

    private static final System.Logger LOG = System.getLogger(TypedStateMachine.class.getName());
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int PLACES_MAX = 256;
    private static final int KEPT_MAX = 64;

    /** Identifies a command without holding on to its bytes. */
    private record Failure(int commandHash, String type) {}

    private final LongSupplier nanoTime;
    private final Map<Failure, RuntimeException> latest = new LinkedHashMap<>();

    /**
     * When an exception was last logged, by its type and the line that threw it. So a frequent
     * rejection does not hide a rare bug.
     */
    private final Map<String, Long> loggedNanos = new LinkedHashMap<>();

    ThrownExceptions(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void onCommand(Decision decision, RuntimeException thrown) {
        synchronized (this) {
            Failure failure =
                    new Failure(decision.command().hashCode(), thrown.getClass().getName());
            put(latest, failure, thrown, KEPT_MAX);
        }
        log("the command at position " + decision.position(), thrown);
    }

    /**
     * @param what the command or timer that has thrown
     */
    void log(String what, RuntimeException thrown) {
        if (isDue(thrown)) {
            LOG.log(
                    Level.WARNING,
                    what + " threw an exception; others from this line are not logged for a minute",
                    thrown);
        }
    }

    synchronized boolean isDue(RuntimeException thrown) {
        StackTraceElement[] trace = thrown.getStackTrace();
        String place = thrown.getClass().getName() + " " + firstOutsideJdk(trace);
        long now = nanoTime.getAsLong();
        Long last = loggedNanos.get(place);
        if (last != null && now - last < LOG_INTERVAL_NANOS) {
            return false;
        }
        put(loggedNanos, place, now, PLACES_MAX);
        return true;
    }

    private static String firstOutsideJdk(StackTraceElement[] trace) {
        for (StackTraceElement frame : trace) {
            if (!frame.getClassName().startsWith("java.")
                    && !frame.getClassName().startsWith("jdk.")) {
                return frame.toString();
            }
        }
        return "";
    }

    /** What this replica has recently thrown for a command; null if nothing of this type. */
    synchronized @Nullable RuntimeException of(Bytes command, String type) {
        return latest.get(new Failure(command.hashCode(), type));
    }

    private static <K, V> void put(Map<K, V> map, K key, V value, int sizeMax) {
        map.remove(key);
        map.put(key, value);
        if (map.size() > sizeMax) {
            Iterator<K> oldest = map.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
    }
}
