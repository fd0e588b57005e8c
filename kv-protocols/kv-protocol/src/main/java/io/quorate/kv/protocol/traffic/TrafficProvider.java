package io.quorate.kv.protocol.traffic;

import io.quorate.api.Provider;
import io.quorate.api.Providers;
import java.io.IOException;

/**
 * One kind of {@link Traffic}. A provider with the name of a client protocol sends a mix of that protocol's common
 * requests, and {@code quorate-prepare} trains the JVM with it.
 */
public interface TrafficProvider extends Provider {

    /**
     * Connects, and returns once the watch is in place.
     *
     * @throws IOException if a node does not answer, or refuses; the message names it
     */
    Traffic open(TrafficPlan plan) throws IOException;

    static Providers<TrafficProvider> all() {
        return Providers.ofType("traffic", TrafficProvider.class);
    }
}
