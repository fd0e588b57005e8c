package io.quorate.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Logs the exceptions of a {@link TypedStateMachine}, and keeps the latest for the callers at this replica. A stack
 * trace differs between JVMs, so it cannot be a part of the replicated result. Thread-safe.
 */
final class ThrownExceptions {

    private static final System.Logger LOG = System.getLogger(TypedStateMachine.class.getName());
    private static final long LOG_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int PLACES_MAX = 256;
    private static final int KEPT_MAX = 64;

    /**
     * When any state machine of this process last logged an exception, by its type and the line that threw it. So a
     * frequent rejection does not hide a rare bug. Guarded by itself.
     */
    private static final Map<String, Long> LOGGED_NANOS = new LinkedHashMap<>();

    /** Identifies a command without holding on to its bytes. */
    private record Failure(int commandHash, String type) {}

    private final Map<Failure, Throwable> latest = new LinkedHashMap<>();

    void onCommand(Decision decision, Throwable thrown) {
        keep(decision, thrown);
        log("the command at position " + decision.position(), thrown);
    }

    synchronized void keep(Decision decision, Throwable thrown) {
        Failure failure =
                new Failure(decision.command().hashCode(), thrown.getClass().getName());
        put(latest, failure, thrown, KEPT_MAX);
    }

    /** @param what the command or timer that has thrown */
    static void log(String what, Throwable thrown) {
        if (isDue(thrown, System.nanoTime())) {
            LOG.log(
                    Level.WARNING,
                    what + " threw an exception; others from this line are not logged for a minute",
                    thrown);
        }
    }

    static boolean isDue(Throwable thrown, long nowNanos) {
        String place = thrown.getClass().getName() + " " + firstOutsideJdk(thrown.getStackTrace());
        synchronized (LOGGED_NANOS) {
            Long last = LOGGED_NANOS.get(place);
            if (last != null && nowNanos - last < LOG_INTERVAL_NANOS) {
                return false;
            }
            put(LOGGED_NANOS, place, nowNanos, PLACES_MAX);
            return true;
        }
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
    synchronized @Nullable Throwable of(Bytes command, String type) {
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

    /**
     * Whether what a command or a timer has thrown may be the trouble of one machine, so that the members must compare
     * what they have met. Anything else is a rejection at once.
     */
    static boolean mayBeLocal(Throwable thrown) {
        return thrown instanceof Error
                || thrown instanceof IOException
                || thrown instanceof UncheckedIOException
                || thrown instanceof InterruptedException;
    }

    /** Throws an {@link Error}. Any other throwable counts as an exception, whatever it extends. */
    static void rethrowIfError(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
    }

    static RuntimeException unchecked(Throwable thrown) {
        rethrowIfError(thrown);
        return thrown instanceof RuntimeException known ? known : new CompletionException(thrown);
    }
}
