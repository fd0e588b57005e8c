package io.quorate.calls;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The endpoints that turn a client away. Each is named once, when another endpoint serves the client; until then, the
 * errors of the calls name it. Thread-safe.
 */
final class PassedOver {

    /** After this time an endpoint is worth a redirect again, since it may have changed hands. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LongSupplier nanoTime;
    private final Consumer<String> warnings;

    /** When each endpoint last refused, unless it has served since. */
    private final Map<String, Long> refusedNanos = new ConcurrentHashMap<>();

    private final Map<String, String> unnamed = new ConcurrentHashMap<>();

    PassedOver(LongSupplier nanoTime, Consumer<String> warnings) {
        this.nanoTime = nanoTime;
        this.warnings = warnings;
    }

    /** @param problem a clause whose subject is the endpoint */
    void onRefused(String endpoint, String problem) {
        if (refusedNanos.put(endpoint, nanoTime.getAsLong()) == null) {
            unnamed.put(endpoint, problem);
        }
    }

    void onServed(String endpoint) {
        if (refusedNanos.isEmpty()) {
            return;
        }
        refusedNanos.remove(endpoint);
        for (String other : List.copyOf(unnamed.keySet())) {
            String problem = unnamed.remove(other);
            if (problem != null && !other.equals(endpoint)) {
                warnings.accept(other + " is passed over, because it " + problem);
            }
        }
    }

    boolean isRecent(String endpoint) {
        Long nanos = refusedNanos.get(endpoint);
        return nanos != null && nanoTime.getAsLong() - nanos < RECENT_NANOS;
    }
}
